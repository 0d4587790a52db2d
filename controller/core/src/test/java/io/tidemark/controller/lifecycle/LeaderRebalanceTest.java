package io.tidemark.controller.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Leadership that returns to the preferred replicas, and partitions that were left without a leader. */
class LeaderRebalanceTest {
    private static final long INTERVAL_MS = 300_000;

    private final LifecycleFixture fixture = new LifecycleFixture();

    @Test
    void leadershipReturnsToThePreferredReplicaAtTheNextCheck() {
        HeartbeatingBroker broker = fixture.unfenced(1);
        fixture.unfenced(2);
        fixture.topic(new int[] {1, 2});
        broker.wantsFence(true);
        fixture.runForMs(600);
        broker.wantsFence(false);
        fixture.runForMs(600);
        fixture.isr(2, 1);
        assertThat(fixture.partition(0).leader()).isEqualTo(2);

        fixture.runForMs(INTERVAL_MS);
        assertThat(fixture.partition(0).leader()).isEqualTo(1);
    }

    @Test
    void aFormerControllerDoesNotCheckAgain() {
        fixture.unfenced(1);
        fixture.runForMs(INTERVAL_MS - 1_000);
        fixture.lead();
        long written = fixture.endOffset();
        fixture.runForMs(INTERVAL_MS / 2);

        assertThat(fixture.endOffset()).isEqualTo(written);
    }

    @Test
    void aPartitionThatWasLeftWithoutALeaderGetsOneFromANewController() {
        fixture.unfenced(1);
        fixture.topic(new int[] {1});
        fixture.leaderless(0);
        assertThat(fixture.partition(0).hasLeader()).isFalse();
        fixture.lead();
        fixture.runForMs(20);

        assertThat(fixture.partition(0).leader()).isEqualTo(1);
    }
}
