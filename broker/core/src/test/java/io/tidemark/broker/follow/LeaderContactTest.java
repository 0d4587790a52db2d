package io.tidemark.broker.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.LoggedLines;
import io.tidemark.sim.SimulatedClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class LeaderContactTest {
    private static final int LEADER = 2;

    @RegisterExtension
    final LoggedLines lines = new LoggedLines(LeaderContact.class);

    private final SimulatedClock clock = new SimulatedClock();
    private final LeaderContact contact = new LeaderContact(clock);

    private void failFor(int seconds) {
        for (int i = 0; i < seconds; i++) {
            contact.failed(LEADER, "h:9092: Connection refused");
            clock.advanceMs(1_000);
        }
    }

    @Test
    void aLostLeaderIsLoggedOnceAndOnceMoreWhenItAnswers() {
        contact.answered(LEADER);
        failFor(3_600);
        contact.answered(LEADER);
        contact.answered(LEADER);
        assertThat(lines.messages()).containsExactly(
                "Lost the connection to broker 2, which leads partitions that this broker follows: h:9092: Connection refused",
                "Broker 2 is responding again after 3600000 ms");
    }

    @Test
    void aLeaderThatWasReplacedDoesNotAnswerAgain() {
        failFor(2);
        contact.clear(LEADER);
        contact.answered(LEADER);
        assertThat(lines.messages()).hasSize(1);
    }
}
