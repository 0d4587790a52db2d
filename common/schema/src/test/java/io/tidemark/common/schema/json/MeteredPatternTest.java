package io.tidemark.common.schema.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.schema.bounded.StepBudget;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MeteredPatternTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            \\s | 0xA0 | 0x85
            \\S | 0x85 | 0xFEFF
            [\\w\\s] | 0x3000 | 0x2D
            [^\\s@] | 0x61 | 0xA0
            [^\\S] | 0x2028 | 0x61
            [\\s-_] | 0x2D | 0x41
            [_-\\d] | 0x2D | 0x41
            [+-\\s] | 0x2D | 0x41
            [\\\\s] | 0x73 | 0x20
            \\v | 0x0B | 0x0A
            [\\b] | 0x08 | 0x62
            [^\\0] | 0x30 | 0
            \\012 | 0x0A | 0
            \\cc | 0x03 | 0x23
            \\u{1F600} | 0x1F600 | 0x75
            \\p{Letter} | 0xE9 | 0x31
            \\P{Lu} | 0xE9 | 0xC9
            \\p{IsLatin} | 0xE9 | 0x3B1
            \\p{Script=Greek} | 0x3B1 | 0xE9
            [\\p{Extended_Pictographic}] | 0x1F600 | 0x61
            """)
    void aClassHasTheCharactersThatItHasInEcmaScript(String source, int member, int other) {
        MeteredPattern pattern = new MeteredPattern("^" + source + "$");
        StepBudget budget = new StepBudget(1_000, IllegalStateException::new);

        assertThat(pattern.isFoundIn(Character.toString(member), budget)).isTrue();
        assertThat(pattern.isFoundIn(Character.toString(other), budget)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"^([a-z]|[0-9]|-)+$", "^(a{2}|\\n)*$"})
    void aRepeatedGroupMatchesATextThatWouldOverflowTheStack(String source) {
        MeteredPattern pattern = new MeteredPattern(source);
        StepBudget budget = new StepBudget(50_000_000, IllegalStateException::new);

        assertThat(pattern.isFoundIn("a".repeat(100_000), budget)).isTrue();
        assertThat(pattern.isFoundIn("a".repeat(100_000) + "!", budget)).isFalse();
    }
}
