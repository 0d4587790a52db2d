package io.tidemark.sim;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class SeedsTest {
    @Test
    void aFailureNamesItsSeedAndHowToRepeatIt() {
        assertThatThrownBy(() -> Seeds.forEach(1, 1, seed -> {
            throw new IllegalStateException("broken");
        })).isInstanceOf(AssertionError.class)
                .hasMessageMatching("seed (\\d+) \\(-Dseed=\\1 repeats it\\): .*broken");
    }
}
