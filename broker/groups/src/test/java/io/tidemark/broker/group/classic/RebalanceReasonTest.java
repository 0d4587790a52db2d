package io.tidemark.broker.group.classic;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RebalanceReasonTest {
    @Test
    void hasTheEventTheMemberAndTheClientsReason() {
        assertThat(new RebalanceReason("it exceeds the maximum group size"))
                .hasToString("it exceeds the maximum group size");
        assertThat(new RebalanceReason("a member left", "m-1", null)).hasToString("a member left: m-1");
        assertThat(new RebalanceReason("a member left", "m-1", "the end"))
                .hasToString("a member left: m-1 (the end)");
    }

    @Test
    void textOfClientsBecomesOneShortLine() {
        assertThat(new RebalanceReason("a member left", "m\n1", "\u001b[2Jgone"))
                .hasToString("a member left: m?1 (?[2Jgone)");
        assertThat(new RebalanceReason("a member left", "m-1", "x".repeat(10_000)).toString()).hasSize(255);
    }
}
