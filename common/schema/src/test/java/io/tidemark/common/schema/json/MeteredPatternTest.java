package io.tidemark.common.schema.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.schema.bounded.StepBudget;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MeteredPatternTest {

    @ParameterizedTest
    @ValueSource(strings = {"^([a-z]|[0-9]|-)+$", "^(a{2}|\\n)*$"})
    void aRepeatedGroupMatchesATextThatWouldOverflowTheStack(String source) {
        MeteredPattern pattern = new MeteredPattern(source);
        StepBudget budget = new StepBudget(50_000_000, IllegalStateException::new);

        assertThat(pattern.isFoundIn("a".repeat(100_000), budget)).isTrue();
        assertThat(pattern.isFoundIn("a".repeat(100_000) + "!", budget)).isFalse();
    }
}
