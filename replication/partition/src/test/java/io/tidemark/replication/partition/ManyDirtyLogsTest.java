package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.shard.ShardPartitions;
import io.tidemark.replication.throttle.BackgroundCopyThrottle;
import io.tidemark.replication.throttle.CleanerConfig;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

/** Many small logs of a shard are due for compaction at the same time. */
class ManyDirtyLogsTest {
    private static final int LOGS = 60;

    private final OneReplica it = new OneReplica(
            LogConfig.DEFAULT.with(new LogConfig.Rolling(100, Long.MAX_VALUE, 0, 1 << 20, 4_096))
                    .with(new LogConfig.Compaction(true, 0.1, 0, Long.MAX_VALUE, 1_000)),
            1);
    private long backoffMs = 100;
    private long bytesPerSecond = Long.MAX_VALUE;
    private final CleanerConfig config = new CleanerConfig(
            new BackgroundCopyThrottle(1, () -> bytesPerSecond, it.scheduler.clock().monotonicNanos()),
            () -> 1 << 20, () -> backoffMs);
    private int opened;

    private ShardPartitions shardWithDirtyLogs(int count) {
        ShardPartitions shard = UnscrubbedPartitions.of(it.context(), 300_000, config);
        for (int i = 0; i < count; i++) {
            Partition partition = it.openAnother(++opened);
            it.run(() -> partition
                    .assign(new PartitionRegistration(1, 2, 2, BrokerIds.of(1), BrokerIds.of(1), null)));
            for (int batch = 0; batch < 2; batch++)
                it.produce(partition, 1, Batches.keyed(Compression.NONE, RecordBatch.NO_PRODUCER_ID, 0, false,
                        new SimpleRecord(it.scheduler.clock().wallMs(), new byte[1], new byte[1])));
            it.run(() -> shard.add(partition));
        }
        it.run(shard::begin);
        return shard;
    }

    private static long compacted(ShardPartitions shard) {
        return shard.all().stream().filter(each -> each.log().cleanedUpTo() > 0).count();
    }

    @Test
    void lowerBackoffShortensTheCurrentWait() {
        backoffMs = 3_600_000;
        ShardPartitions shard = shardWithDirtyLogs(1);
        it.passMs(1_000);
        backoffMs = 2_000;
        it.run(shard::reconfigured);
        it.passMs(900);
        assertThat(compacted(shard)).isZero();
        it.passMs(200);
        assertThat(compacted(shard)).isOne();
    }

    @Test
    void backlogIsCompactedWithoutAPauseAfterEachLog() {
        ShardPartitions shard = shardWithDirtyLogs(LOGS);
        it.passMs(3_000);
        assertThat(compacted(shard)).isEqualTo(LOGS);
    }

    @Test
    void anotherShardGetsItsTurnDuringABacklog() {
        bytesPerSecond = 2_000;
        ShardPartitions busy = shardWithDirtyLogs(LOGS);
        it.passMs(150);
        ShardPartitions other = shardWithDirtyLogs(1);
        it.passMs(2_000);
        assertThat(compacted(other)).isOne();
        assertThat(compacted(busy)).isBetween(1L, LOGS / 2L);
    }
}
