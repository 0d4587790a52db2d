package io.tidemark.controller.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.controller.active.FakeConnection;
import org.junit.jupiter.api.Test;

/** Session timeouts, with times as arguments. */
class BrokerHeartbeatTrackerTest {
    private long extraNanos;
    private final BrokerHeartbeatTracker tracker = new BrokerHeartbeatTracker(100, 10, () -> extraNanos);
    private final FakeConnection connection = new FakeConnection("line");

    @Test
    void aSilentBrokerIsSuspectedFirstAndItsSessionEndsAtASecondCheck() {
        tracker.begin(1, 7, 0, 0);
        assertThat(tracker.expire(99)).isEmpty();
        assertThat(tracker.expire(100)).isEmpty();
        assertThat(tracker.expire(105)).isEmpty();
        assertThat(tracker.expire(110)).extracting(BrokerHeartbeatState::brokerId).containsExactly(1);
        assertThat(tracker.all()).isEmpty();
    }

    @Test
    void anExtensionThatBeginsAfterTheSuspicionStillCounts() {
        tracker.begin(1, 7, 0, 0);
        assertThat(tracker.expire(100)).isEmpty();
        extraNanos = 500;
        assertThat(tracker.expire(110)).isEmpty();
        assertThat(tracker.nanosToNextCheck(550)).hasValue(60);
        assertThat(tracker.expire(610)).hasSize(1);
    }

    @Test
    void aContactBetweenTheChecksEndsTheSuspicion() {
        BrokerHeartbeatState state = tracker.begin(1, 7, 0, 0);
        assertThat(tracker.expire(1_000)).isEmpty();
        tracker.touch(state, connection, 1_005);

        assertThat(tracker.expire(1_010)).isEmpty();
        assertThat(tracker.expire(1_105)).isEmpty();
        assertThat(tracker.expire(1_115)).hasSize(1);
    }

    @Test
    void theNextCheckIsForTheOldestContact() {
        assertThat(tracker.nanosToNextCheck(0)).isEmpty();
        BrokerHeartbeatState one = tracker.begin(1, 7, 0, 0);
        tracker.begin(2, 8, 0, 30);
        assertThat(tracker.nanosToNextCheck(40)).hasValue(60);
        tracker.touch(one, connection, 50);
        assertThat(tracker.nanosToNextCheck(50)).hasValue(80);
        tracker.expire(130);
        assertThat(tracker.nanosToNextCheck(130)).hasValue(10);
        assertThat(tracker.nanosToNextCheck(999)).hasValue(0);
    }

    @Test
    void aClosedConnectionConcernsOnlyBrokersThatUsedItLast() {
        BrokerHeartbeatState moved = tracker.begin(1, 7, 0, 0);
        BrokerHeartbeatState stayed = tracker.begin(2, 8, 0, 0);
        tracker.touch(moved, connection, 1);
        tracker.touch(stayed, connection, 1);
        tracker.touch(moved, new FakeConnection("another"), 2);

        assertThat(tracker.onDisconnect(connection)).containsExactly(stayed);
        assertThat(tracker.onDisconnect(connection)).isEmpty();
        assertThat(stayed.blocksRegistration()).isFalse();
        assertThat(moved.blocksRegistration()).isTrue();
    }

    @Test
    void aBrokerWithoutAContactBlocksAnotherProcess() {
        assertThat(tracker.begin(1, 7, 0, 0).blocksRegistration()).isTrue();
    }

    @Test
    void aBrokerHasCaughtUpWithAllThatWasCommittedAtItsPreviousHeartbeat() {
        BrokerHeartbeatState state = tracker.begin(1, 7, 20, 0);

        assertThat(state.onMetadataOffset(19, 30)).isFalse();
        assertThat(state.onMetadataOffset(29, 40)).isFalse();
        assertThat(state.onMetadataOffset(40, 50)).isTrue();
        assertThat(state.onMetadataOffset(50, 50)).isTrue();
        assertThat(state.metadataOffset()).isEqualTo(50);
    }

    @Test
    void aSessionBelongsToOneRegistration() {
        tracker.begin(1, 7, 0, 0);
        assertThat(tracker.find(1, 6)).isNull();
        BrokerHeartbeatState second = tracker.begin(1, 9, 0, 5);
        assertThat(tracker.find(1, 7)).isNull();
        assertThat(tracker.find(1, 9)).isSameAs(second);
        assertThat(tracker.all()).hasSize(1);
    }
}
