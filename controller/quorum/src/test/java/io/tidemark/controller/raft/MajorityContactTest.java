package io.tidemark.controller.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.SimulatedClock;
import java.util.List;
import org.junit.jupiter.api.Test;

class MajorityContactTest {
    private static final int WITHIN_MS = 900;

    private final SimulatedClock clock = new SimulatedClock();
    private final MajorityContact contact = new MajorityContact(clock);

    @Test
    void sessionsAreExtendedOnlyWithoutAMajority() {
        contact.onLeading();
        clock.advanceMs(WITHIN_MS + 1);
        assertThat(delayMs(1, 2, 3)).isEqualTo(MajorityContact.HEARTBEAT_DELAY_MS);
        contact.onResponse(2);
        assertThat(delayMs(1, 2, 3)).isZero();
        assertThat(delayMs(1, 2, 3, 4)).isPositive();
        assertThat(delayMs(1, 2, 3, 4, 5)).isPositive();
        clock.advanceMs(WITHIN_MS + 1);
        assertThat(delayMs(1, 2, 3)).isPositive();
    }

    @Test
    void silenceCountsFromTheResponseThatCompletesAMajority() {
        contact.onLeading();
        clock.advanceMs(100);
        contact.onResponse(2);
        clock.advanceMs(100);
        contact.onResponse(3);
        clock.advanceMs(100);
        assertThat(contact.silentMs(1, List.of(1))).isZero();
        assertThat(contact.silentMs(1, List.of(1, 2, 3))).isEqualTo(100);
        assertThat(contact.silentMs(1, List.of(1, 2, 3, 4, 5))).isEqualTo(200);
        assertThat(contact.silentMs(1, List.of(1, 2, 4, 5))).isEqualTo(300);
    }

    @Test
    void anElectionCountsAsContact() {
        contact.onResponse(2);
        clock.advanceMs(60_000);
        contact.onLeading();
        clock.advanceMs(WITHIN_MS);
        assertThat(delayMs(1, 2, 3)).isZero();
    }

    @Test
    void aSingleVoterIsItsOwnMajority() {
        clock.advanceMs(60_000);
        assertThat(delayMs(1)).isZero();
        assertThat(delayMs()).as("before the voters are in the metadata").isZero();
    }

    private int delayMs(Integer... voters) {
        return contact.heartbeatDelayMs(1, List.of(voters), WITHIN_MS);
    }
}
