package io.tidemark.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogConfig.Compaction;
import io.tidemark.replication.repair.ScrubProgress;
import io.tidemark.replication.repair.ScrubRun;
import io.tidemark.replication.shard.ShardPartitions;
import io.tidemark.replication.throttle.BackgroundCopyThrottle;
import io.tidemark.replication.throttle.CleanerConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Closed segments are read in rounds and on demand, within a rate, beside the other jobs of a log. */
class ScrubTest {
    private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);

    private long bytesPerSecond = 1 << 20;

    private ShardPartitions partitionsOf(DamagedReplica replica) {
        ShardPartitions partitions = new ShardPartitions(replica.it.context(), DAY_MS,
                new CleanerConfig(unlimited(replica), () -> 1 << 20, () -> 1_000),
                new BackgroundCopyThrottle(1, () -> bytesPerSecond,
                        replica.it.scheduler.clock().monotonicNanos()));
        replica.it.run(() -> {
            partitions.add(replica.it.partition);
            partitions.begin();
        });
        return partitions;
    }

    private static BackgroundCopyThrottle unlimited(DamagedReplica replica) {
        return new BackgroundCopyThrottle(1, () -> Long.MAX_VALUE,
                replica.it.scheduler.clock().monotonicNanos());
    }

    @Test
    void aRoundADayFindsWhatNobodyReads() throws IOException {
        DamagedReplica replica = new DamagedReplica().with(60);
        Map<String, ByteBuffer> files = replica.files();
        partitionsOf(replica);
        List<Path> segments = replica.segments();
        for (int day = 0; day < 3; day++) {
            replica.it.disk.flipBit(segments.get(day), 800 + day);
            replica.it.disk.flipBit(segments.get(day + 3), 8_000 + day);
            for (int hour = 0; hour < 24; hour++) replica.it.passMs(DAY_MS / 24);
            assertThat(replica.files()).isEqualTo(files);
            assertThat(replica.requests).hasSize(2 * (day + 1));
        }
    }

    @Test
    void atRestItCostsATimerADay() {
        long[] steps = new long[2];
        for (int i = 0; i < 2; i++) {
            bytesPerSecond = (long) i << 20;
            DamagedReplica replica = new DamagedReplica(LogConfig.DEFAULT).with(3);
            partitionsOf(replica);
            long before = replica.it.scheduler.steps();
            replica.it.passMs(DAY_MS / 24);
            steps[i] = replica.it.scheduler.steps() - before;
        }
        assertThat(steps[1]).isBetween(steps[0] - 10, steps[0] + 10);
    }

    @Test
    void theRateLimitHoldsUnlessTheScrubIsToIgnoreIt() {
        DamagedReplica replica = new DamagedReplica().with(200);
        ShardPartitions partitions = partitionsOf(replica);
        bytesPerSecond = 10_000;
        long bytes = replica.files().values().stream().mapToLong(ByteBuffer::limit).sum();
        ScrubRun fast = Objects.requireNonNull(replica.it.call(() -> partitions.scrub(_ -> true, false)));
        replica.it.passMs(100);
        assertThat(fast.progress().isDone()).isTrue();
        assertThat(fast.progress().bytesRead()).isBetween(bytes - 2_000, bytes);

        ScrubRun slow = Objects.requireNonNull(replica.it.call(() -> partitions.scrub(_ -> true, true)));
        replica.it.passMs(1_000);
        ScrubProgress begun = slow.progress();
        assertThat(begun.isDone()).isFalse();
        assertThat(begun.bytesRead()).isBetween(5_000L, 25_000L);
        replica.it.run(slow::cancel);
        replica.it.passMs(1);
        assertThat(slow.progress().isDone()).isTrue();
        assertThat(slow.progress().bytesRead()).isEqualTo(begun.bytesRead());
    }

    @Test
    void aCompactionThatMeetsDamageGoesOnAfterTheRepair() throws IOException {
        LogConfig config = DamagedReplica.CONFIG.with(new Compaction(true, 0, 0, Long.MAX_VALUE, 1_000));
        DamagedReplica replica = new DamagedReplica(config).withKeys(60);
        replica.it.disk.flipBit(replica.segments().get(1), 8 * 500);
        partitionsOf(replica);
        replica.it.passMs(10_000);
        assertThat(replica.requests).isNotEmpty();
        assertThat(replica.it.log.cleanedUpTo()).isGreaterThan(40);
        assertThat(replica.readNewest()).isEqualTo(replica.newest);
    }

    @Test
    void aMoveThatMeetsDamageGoesOnAfterTheRepair() throws IOException {
        DamagedReplica replica = new DamagedReplica(DamagedReplica.CONFIG, MovableReplica.A, MovableReplica.B)
                .with(60);
        List<ByteBuffer> batches = replica.readAll();
        replica.it.disk.flipBit(replica.segments().get(1), 8 * 500);
        replica.it.disk.truncateExternally(replica.segments().get(3), 500);
        replica.it.run(replica.it.log::closeFiles);
        LogDirectory target = replica.it.store.directories().getLast();
        replica.it.run(() -> replica.it.partition.moveTo(replica.it.store, unlimited(replica), target));
        for (int i = 0; i < 20; i++) replica.it.passMs(100);
        assertThat(replica.it.call(replica.it.partition::move)).isNull();
        assertThat(replica.it.partition.log().directory()).isEqualTo(MovableReplica.B.resolve("t-0"));
        assertThat(replica.requests).hasSize(2);
        assertThat(replica.readAll()).isEqualTo(batches);
    }

    @Test
    void damageInAReplicaThatIsRemovedIsNoMoreToDo() throws IOException {
        DamagedReplica replica = new DamagedReplica().with(40);
        ShardPartitions partitions = partitionsOf(replica);
        replica.isReachable = false;
        replica.it.disk.flipBit(replica.segments().get(1), 8 * 500);
        ScrubRun run = Objects.requireNonNull(replica.it.call(() -> partitions.scrub(_ -> true, false)));
        replica.it.passMs(300);
        boolean[] isReleased = {false};
        replica.it.run(() -> replica.it.partition.remove(Errors.UNKNOWN_TOPIC_OR_PARTITION,
                () -> isReleased[0] = true));
        replica.it.passMs(1_000);
        assertThat(isReleased[0]).isTrue();
        assertThat(run.progress().isDone()).isTrue();
        int asked = replica.requests.size();
        replica.it.passMs(100_000);
        assertThat(replica.requests).hasSize(asked);
    }
}
