package io.tidemark.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.metrics.ReplicaReading;
import io.tidemark.common.metrics.ValuesUnavailableException;
import io.tidemark.replication.flow.BackpressureView;
import io.tidemark.sim.LoggedLines;
import io.tidemark.sim.SimulatedClock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.function.LongFunction;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class BacklogDrainTest {
    private static final int MIN_ISR = 2;

    @RegisterExtension
    final LoggedLines lines = new LoggedLines(BacklogDrain.class);

    @Test
    void waitsUntilTheFollowersHaveCopiedTheBacklog() throws Exception {
        assertThat(waitMs(ms -> List.of(leader(0, ms / 1_000, 60)))).isEqualTo(60_000);
    }

    @Test
    void doesNotWaitForRecordsThatAreWrittenMeanwhile() throws Exception {
        assertThat(waitMs(ms -> List.of(leader(0, ms, 20_000 + ms / 2), leader(1, 0, ms)))).isEqualTo(20_000);
    }

    @Test
    void givesUpWhenTheBacklogGrowsOrStandsStill() throws Exception {
        assertThat(waitMs(ms -> List.of(leader(0, ms, 60_000 + 2 * ms))))
                .isEqualTo(BacklogDrain.NO_PROGRESS_MS);
        assertThat(waitMs(ms -> List.of(leader(0, Math.min(ms, 8_000), 60_000))))
                .isEqualTo(8_000 + BacklogDrain.NO_PROGRESS_MS);
    }

    @Test
    void givesUpAtTheTimeout() throws Exception {
        assertThat(waitMs(ms -> List.of(leader(0, ms, Integer.MAX_VALUE))))
                .isEqualTo(BacklogDrain.TIMEOUT_MS);
    }

    @Test
    void waitsOnlyForLeadersWhoseHighWatermarkCanAdvance() throws Exception {
        assertThat(waitMs(_ -> List.of(leader(0, 10, 10), replica(1, false, 3, 0, 10),
                replica(2, true, MIN_ISR - 1, 0, 10)))).isZero();
        assertThat(waitMs(ms -> List.of(replica(0, ms < 1_000, 3, 0, 10)))).isEqualTo(1_000);
    }

    @Test
    void warnsOfABacklogThatATooSmallIsrCannotCommit() throws Exception {
        assertThat(waitMs(ms -> List.of(replica(0, true, MIN_ISR - 1, 0, 10), leader(1, ms, 500))))
                .isEqualTo(500);
        assertThat(lines.messages()).singleElement().asString()
                .contains("1 partitions, such as events-0, lack about 10 bytes");
    }

    @Test
    void doesNotWaitForRecordsThatHaveNotBeenAcknowledged() throws Exception {
        assertThat(waitMs(_ -> List.of(replica(0, true, 3, 0, 10, false)))).isZero();
        assertThat(lines.messages()).isEmpty();
    }

    @Test
    void aStuckShardDoesNotPreventTheStop() throws Exception {
        assertThat(waitMs(ms -> {
            if (ms >= 1_000)
                throw new ValuesUnavailableException("The shard did not respond", new TimeoutException());
            return List.of(leader(0, 0, 10));
        })).isEqualTo(1_000);
    }

    /** Returns how long the stop is delayed, given the replicas at each time. */
    private static long waitMs(LongFunction<List<ReplicaReading>> byElapsedMs) throws InterruptedException {
        SimulatedClock clock = new SimulatedClock();
        new BacklogDrain(clock, delayMs -> {
            clock.advanceMs(delayMs);
            return byElapsedMs.apply(clock.elapsedMs());
        }).await();
        return clock.elapsedMs();
    }

    private static ReplicaReading leader(int partition, long highWatermark, long endOffset) {
        return replica(partition, true, 3, highWatermark, endOffset);
    }

    private static ReplicaReading replica(int partition, boolean isLeader, int isr, long highWatermark,
            long endOffset) {
        return replica(partition, isLeader, isr, highWatermark, endOffset, true);
    }

    private static ReplicaReading replica(int partition, boolean isLeader, int isr, long highWatermark,
            long endOffset, boolean hasUnreplicatedAcks) {
        return new ReplicaReading(new TopicIdPartition(Uuid.ONE_UUID, partition, "events"), isLeader, false,
                true, 3, isr, MIN_ISR, endOffset, 1, 0, highWatermark, highWatermark, endOffset,
                new BackpressureView(endOffset - highWatermark, 0, Map.of(), null, "", false,
                        hasUnreplicatedAcks));
    }
}
