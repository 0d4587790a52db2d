package io.tidemark.common.schema.bounded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonErrorsTest {
    private static String reason(String text) {
        return JsonErrors
                .reason(assertThrows(JsonProcessingException.class, () -> new JsonMapper().readTree(text)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"NaN", "Infinity", "-Infinity"})
    void aNumberThatJsonLacksNeedsQuotes(String number) {
        assertThat(reason("{\"a\": " + number + "}"))
                .isEqualTo(number + " is not a number in JSON; write it in quotes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[+1]", "[1 /* one */]", "[1, \036 2]", "[01]", "[.5]", "[1}", "{'a': 1}", "[1"})
    void noOptionOfTheParserIsAdvised(String text) {
        assertThat(reason(text)).isNotBlank().doesNotContain("Feature", "enabl", "REDACTED");
    }
}
