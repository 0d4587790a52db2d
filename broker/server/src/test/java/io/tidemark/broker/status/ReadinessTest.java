package io.tidemark.broker.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ReadinessTest {
    private static final long SESSION_MS = 1_500;

    @Test
    void nodeThatTheControllersKnowIsReadyUntilItsSessionExpires() {
        assertThat(new Readiness(false, true, 0, 0, SESSION_MS, List.of()).isReady()).isTrue();
        assertThat(new Readiness(false, true, 0, SESSION_MS, SESSION_MS, List.of()).isReady()).isTrue();
        assertThat(new Readiness(false, true, 0, SESSION_MS + 1, SESSION_MS, List.of()).reasonsAgainst())
                .containsExactly(
                        "No active controller has responded for 1501 ms, and broker.session.timeout.ms is 1500.");
    }

    @Test
    void nodeWithoutAnyAnswerIsNotReady() {
        assertThat(new Readiness(false, true, 0, Readiness.NEVER, SESSION_MS, List.of()).reasonsAgainst())
                .containsExactly("No active controller has responded yet.");
    }

    @Test
    void eachReasonIsNamed() {
        Readiness none = new Readiness(true, false, 0, SESSION_MS + 1, SESSION_MS, List.of());
        assertThat(none.isReady()).isFalse();
        assertThat(none.reasonsAgainst()).hasSize(3).startsWith("The node is shutting down.",
                "The broker is fenced, so clients are directed to other brokers.");
    }
}
