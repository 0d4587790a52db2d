package io.tidemark.controller.active;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.controller.decision.StepSize;
import org.junit.jupiter.api.Test;

class ControllerLimitsTest {
    @Test
    void theLimitThatIsTooSmallIsNamed() {
        assertThatThrownBy(() -> new ControllerLimits(3, 10_000, 4, 2, 1_000, 0, 2, 2, 5, StepSize.DEFAULT))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("sweeps is 0, and at least 1 is needed");
        assertThatThrownBy(() -> new ControllerLimits(3, 10_000, 4, 2, -1, 2, 2, 2, 5, StepSize.DEFAULT))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("queuedBytes is -1, and at least 0 is needed");
    }
}
