package io.tidemark.broker.console.records;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class JsonLayoutTest {
    @Test
    void indentingKeepsDigitsAndRepeatedNames() {
        assertThat(JsonLayout.indent("{\"a\":[9007199254740993,1.10,-1E400],\"a\":{}}\n")).isEqualTo("""
                {
                  "a": [
                    9007199254740993,
                    1.10,
                    -1E400
                  ],
                  "a": {}
                }""");
    }

    @Test
    void whatIsTooDeepOrWouldGrowTooMuchStaysAsItIs() {
        int deepest = JsonLayout.MAX_INDENTS;
        for (String each : List.of(nested(deepest + 1, "1"), nested(100_000, "1"),
                nested(deepest, "1,".repeat(100_000) + 1)))
            assertThat(JsonLayout.indent(each)).isSameAs(each);
        assertThat(JsonLayout.indent(nested(deepest, "1")).lines()).hasSize(2 * deepest + 1);
    }

    @Test
    void aTextIsJsonIfThePartThatIsShownIs() {
        for (String each : List.of("", "42", "[INFO] started", "[1] and more", "{\"a\":1", "{}{}"))
            assertThat(JsonLayout.isJson(each, 20)).as(each).isFalse();
        for (String each : List.of(" {} ", "{\"cut\":\"" + "x".repeat(100), "[" + "1,".repeat(100) + "tr"))
            assertThat(JsonLayout.isJson(each, 20)).as(each).isTrue();
    }

    private static String nested(int depth, String items) {
        return "[".repeat(depth) + items + "]".repeat(depth);
    }
}
