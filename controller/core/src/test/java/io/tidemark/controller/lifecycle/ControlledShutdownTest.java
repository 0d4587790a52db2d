package io.tidemark.controller.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.controller.lifecycle.ControlledShutdown.Step;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Brokers in controlled shutdown, and brokers that request to be fenced. */
class ControlledShutdownTest {
    private final LifecycleFixture fixture = new LifecycleFixture();

    private long msUntilGone(HeartbeatingBroker broker) {
        long beganMs = fixture.scheduler().clock().elapsedMs();
        fixture.scheduler().runUntil("the broker has gone", broker::isGone, 20_000, 1_000_000);
        return fixture.scheduler().clock().elapsedMs() - beganMs;
    }

    @Test
    void aBrokerThatStopsHandsOverFirstAndThenExits() {
        HeartbeatingBroker broker = fixture.unfenced(1);
        fixture.unfenced(2);
        fixture.topic(new int[] {1, 2}, new int[] {2, 1});
        broker.stop();
        fixture.runForMs(HeartbeatingBroker.HEARTBEAT_MS + 20);

        assertThat(fixture.broker(1).isInControlledShutdown()).isTrue();
        assertThat(fixture.isFenced(1)).isFalse();
        assertThat(fixture.partition(0).leader()).isEqualTo(2);
        assertThat(fixture.partition(0).isr().toList()).containsExactly(2);

        assertThat(msUntilGone(broker)).isLessThan(1_000);
        assertThat(fixture.isFenced(1)).isTrue();
        assertThat(broker.heartbeats().getLast().shouldShutDown()).isTrue();
        assertThat(broker.heartbeats().getLast().isFenced()).isTrue();
    }

    @Test
    void itExitsOnlyWhenTheOthersHaveReplayedTheNewLeaders() {
        HeartbeatingBroker broker = fixture.unfenced(1);
        HeartbeatingBroker late = fixture.unfenced(2);
        fixture.topic(new int[] {1, 2});
        late.holdBack(100);
        broker.stop();
        fixture.runForMs(3 * HeartbeatingBroker.HEARTBEAT_MS);
        assertThat(broker.isGone()).isFalse();
        assertThat(fixture.isFenced(1)).isFalse();

        assertThat(msUntilGone(broker)).isBetween(100L,
                ControlledShutdown.PROPAGATION_TIMEOUT_MS + HeartbeatingBroker.HEARTBEAT_MS);
    }

    @Test
    void theOnlyReplicaLeadsUntilItExitsAndDoesNotWait() {
        HeartbeatingBroker broker = fixture.unfenced(1);
        fixture.unfenced(2);
        fixture.topic(new int[] {1});
        broker.stop();
        fixture.runForMs(HeartbeatingBroker.HEARTBEAT_MS + 20);
        assertThat(fixture.partition(0).leader()).isEqualTo(1);

        assertThat(msUntilGone(broker)).isLessThan(1_000);
        assertThat(fixture.partition(0).leader()).isEqualTo(PartitionImage.NO_LEADER);
    }

    @Test
    void itWaitsForALiveReplicaThatHasNotCaughtUp() {
        HeartbeatingBroker broker = fixture.unfenced(1);
        fixture.unfenced(2);
        fixture.topic(new int[] {1, 2});
        fixture.isr(1);
        broker.stop();
        fixture.runForMs(2_000);
        assertThat(broker.isGone()).isFalse();
        assertThat(fixture.partition(0).leader()).isEqualTo(1);

        fixture.isr(1, 2);
        assertThat(msUntilGone(broker)).isLessThan(2_000);
        assertThat(fixture.partition(0).leader()).isEqualTo(2);
    }

    @Test
    void itDoesNotWaitForEver() {
        HeartbeatingBroker broker = fixture.unfenced(1);
        fixture.unfenced(2);
        fixture.topic(new int[] {1, 2});
        fixture.isr(1);
        broker.stop();

        assertThat(msUntilGone(broker)).isBetween(ControlledShutdown.HAND_OVER_TIMEOUT_MS,
                ControlledShutdown.HAND_OVER_TIMEOUT_MS + ControlledShutdown.PROPAGATION_TIMEOUT_MS + 1_000);
    }

    @Test
    void aBrokerThatDiesWhileItStopsIsFencedAtOnce() {
        HeartbeatingBroker broker = fixture.unfenced(1);
        fixture.unfenced(2).holdBack(100);
        fixture.topic(new int[] {1, 2});
        broker.stop();
        fixture.runForMs(HeartbeatingBroker.HEARTBEAT_MS + 20);
        broker.kill();

        assertThat(fixture.msUntilFenced(1)).isLessThan(20);
    }

    @Test
    void aNewControllerContinuesAControlledShutdown() {
        HeartbeatingBroker broker = fixture.unfenced(1);
        fixture.unfenced(2);
        fixture.topic(new int[] {1, 2});
        broker.stop();
        fixture.runForMs(HeartbeatingBroker.HEARTBEAT_MS + 20);
        fixture.lead();

        assertThat(msUntilGone(broker)).isLessThan(1_500);
        assertThat(fixture.partition(0).leader()).isEqualTo(2);
    }

    @Test
    void aBrokerWithoutLeadershipExitsAtOnce() {
        HeartbeatingBroker broker = new HeartbeatingBroker(fixture, 1, 1);
        broker.holdBack(100);
        broker.start();
        fixture.runForMs(500);
        broker.stop();

        assertThat(msUntilGone(broker)).isLessThan(HeartbeatingBroker.HEARTBEAT_MS + 20);
    }

    @Test
    void aBrokerThatRequestsToBeFencedIsFencedUntilItNoLongerDoes() {
        HeartbeatingBroker broker = fixture.unfenced(1);
        fixture.unfenced(2);
        fixture.topic(new int[] {1, 2});
        broker.wantsFence(true);
        fixture.runForMs(HeartbeatingBroker.HEARTBEAT_MS + 20);
        assertThat(fixture.isFenced(1)).isTrue();
        assertThat(fixture.partition(0).leader()).isEqualTo(2);
        fixture.runForMs(1_000);
        assertThat(fixture.isFenced(1)).isTrue();

        broker.wantsFence(false);
        fixture.runForMs(HeartbeatingBroker.HEARTBEAT_MS + 20);
        assertThat(fixture.isFenced(1)).isFalse();
    }

    @Test
    void withoutASweepThereIsNothingToWaitFor() {
        ControlledShutdown shutdown = new ControlledShutdown(0);
        assertThat(shutdown.next(0, 0, 0)).isEqualTo(Step.SWEEP);
        shutdown.onSweepEnd(10, 0, 1);
        assertThat(shutdown.next(9, 10, 2)).isEqualTo(Step.WAIT);
        assertThat(shutdown.next(10, 9, 2)).isEqualTo(Step.WAIT);
        assertThat(shutdown.next(10, Long.MAX_VALUE, 2)).isEqualTo(Step.LEAVE);
        assertThat(shutdown.next(0, 0,
                TimeUnit.MILLISECONDS.toNanos(ControlledShutdown.PROPAGATION_TIMEOUT_MS) + 1))
                .isEqualTo(Step.LEAVE);
    }
}
