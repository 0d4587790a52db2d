package io.tidemark.controller.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.SimulatedClock;
import java.util.List;
import org.junit.jupiter.api.Test;

class MajorityContactTest {
    private static final List<Integer> THREE = List.of(1, 2, 3);

    private final SimulatedClock clock = new SimulatedClock();
    private final MajorityContact contact = new MajorityContact(clock);

    @Test
    void responseThatIsReadAfterAPauseGivesNoCertainty() {
        contact.onLeading();
        clock.advanceMs(5_100);
        contact.onResponse(2, 5_000, true);
        assertThat(contact.silentMs(1, THREE)).isZero();
        assertThat(contact.unconfirmedMs(1, THREE)).isEqualTo(5_000);

        contact.onResponse(2, 3, true);
        contact.onResponse(2, 5_000, true);
        assertThat(contact.unconfirmedMs(1, THREE)).isEqualTo(3);
        assertThat(contact.unconfirmedMs(1, List.of(1, 2, 3, 4))).isEqualTo(5_100);
    }

    @Test
    void followerOfALaterLeaderConfirmsNothing() {
        contact.onLeading();
        clock.advanceMs(900);
        contact.onResponse(2, 1, false);
        assertThat(contact.unconfirmedMs(1, THREE)).isEqualTo(900);
    }

    @Test
    void silenceCountsFromTheResponseThatCompletesAMajority() {
        contact.onLeading();
        clock.advanceMs(100);
        contact.onResponse(2, 0, true);
        clock.advanceMs(100);
        contact.onResponse(3, 0, true);
        clock.advanceMs(100);
        assertThat(contact.silentMs(1, List.of(1))).isZero();
        assertThat(contact.silentMs(1, List.of(1, 2, 3))).isEqualTo(100);
        assertThat(contact.silentMs(1, List.of(1, 2, 3, 4, 5))).isEqualTo(200);
        assertThat(contact.silentMs(1, List.of(1, 2, 4, 5))).isEqualTo(300);
    }

    @Test
    void anElectionCountsAsContact() {
        contact.onResponse(2, 0, true);
        clock.advanceMs(60_000);
        contact.onLeading();
        clock.advanceMs(900);
        assertThat(contact.silentMs(1, THREE)).isEqualTo(900);
        assertThat(contact.unconfirmedMs(1, THREE)).isEqualTo(900);
    }

    @Test
    void aSingleVoterIsItsOwnMajority() {
        clock.advanceMs(60_000);
        assertThat(contact.silentMs(1, List.of(1))).isZero();
        assertThat(contact.silentMs(1, List.of())).as("before the voters are in the metadata").isZero();
    }
}
