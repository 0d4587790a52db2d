package io.tidemark.common.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonKeysTest {
    private static Optional<String> spell(String json) {
        return JsonKeys.spell(UTF_8.encode(json)).map(each -> new String(each, UTF_8));
    }

    @Test
    void invisibleCharactersThatNeedNoEscapeLoseIt() {
        assertThat(spell("\"\\u2028\\u007f\"")).contains("\"\u2028\u007f\"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "z\\u00fcrich\\/7"                     | "zürich/7"
            "\\u003ca\\u0026b\\u003E\\u0027"       | "<a&b>'"
            "\\ud83d\\uDE80."                      | "🚀."
            "\\u0022\\u005c\\u000a\\u0009\\u001f"  | "\\"\\\\\\n\\t\\u001F"
            "\\ude80\\ud83d"                       | "\\uDE80\\uD83D"
            { "b" : [ 1 ,\t{ } ], "\\u0061": " " } | {"b":[1,{}],"a":" "}
            [1.10, -0, 1E400, 9007199254740993]    | [1.10,-0,1E400,9007199254740993]
            17                                     | 17
            [true, null]                           | [true,null]
            """)
    void onlyOptionalBlanksAndEscapesAreLost(String sent, String stored) {
        assertThat(spell(sent)).contains(stored);
        assertThat(spell(" " + stored + "\r\n")).contains(stored);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "ann", "{\"a\":1", "1 2", "{}{}", "[1,]", "\"a", "007", "NaN", "]"})
    void otherTextHasNoSpelling(String text) {
        assertThat(spell(text)).isEmpty();
    }

    @Test
    void anotherEncodingOrEndlessNestingHasNoSpelling() {
        assertThat(JsonKeys.spell(ISO_8859_1.encode("\"ü\""))).isEmpty();
        assertThat(spell("[".repeat(100_000) + "]".repeat(100_000))).isEmpty();
    }
}
