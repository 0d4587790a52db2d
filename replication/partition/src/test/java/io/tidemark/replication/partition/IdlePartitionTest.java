package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogConfig.Compaction;
import io.tidemark.replication.log.LogConfig.Flushing;
import io.tidemark.replication.log.LogConfig.Retention;
import io.tidemark.replication.log.LogConfig.Rolling;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.replica.ReplicationLimits;
import io.tidemark.replication.request.FetchPosition;
import io.tidemark.replication.request.LeaderResponse;
import io.tidemark.replication.shard.ShardPartitions;
import io.tidemark.replication.throttle.BackgroundCopyThrottle;
import io.tidemark.replication.throttle.CleanerConfig;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Time-based work is done even on a partition without any requests. */
class IdlePartitionTest {
    private static final long CHECK_MS = 5_000;

    private OneReplica it = new OneReplica();

    private void open(LogConfig config) {
        it = new OneReplica(config, 1);
        begin();
    }

    private void begin() {
        begin(null);
    }

    /** @param cleanerConfig the limits for compaction, or null to disable it */
    private void begin(@Nullable CleanerConfig cleanerConfig) {
        ShardPartitions partitions = UnscrubbedPartitions.of(it.context(), CHECK_MS, cleanerConfig);
        it.run(() -> {
            partitions.add(it.partition);
            partitions.begin();
        });
    }

    private void follow() {
        it.follow(2, 1);
        FetchPosition position = Objects.requireNonNull(it.call(it.partition.fetching()::nextFetch));
        ByteBuffer batch = Batches.placed(0, 1, it.scheduler.clock().wallMs(), new byte[10]);
        it.run(() -> it.partition.fetching().fetched(position,
                new LeaderResponse(Errors.NONE, 1, 0, null, batch)));
        it.passMs(0);
    }

    // ---- flushing

    @Test
    void leaderFlushesAfterFlushMs() {
        open(LogConfig.DEFAULT.with(new Flushing(Long.MAX_VALUE, 3_000)));
        it.lead(1, OneReplica.SELF);
        it.produce(1);
        it.passMs(2_999);
        assertThat(it.log.recoveryPoint()).isZero();
        it.passMs(2);
        assertThat(it.log.recoveryPoint()).isEqualTo(1);
    }

    @Test
    void followerFlushesAfterFlushMsEvenIfItIsSetLater() {
        open(LogConfig.DEFAULT);
        follow();
        it.passMs(60_000);
        assertThat(it.log.recoveryPoint()).isZero();
        it.run(() -> it.partition
                .reconfigure(LogConfig.DEFAULT.with(new Flushing(Long.MAX_VALUE, 61_000))));
        it.passMs(1_001);
        assertThat(it.log.recoveryPoint()).isEqualTo(1);
    }

    @Test
    void unflushedRecordsOfACrashedProcessAreFlushedAfterTheRestart() {
        open(LogConfig.DEFAULT.with(new Flushing(Long.MAX_VALUE, 3_000)));
        it.lead(1, OneReplica.SELF);
        it.produce(1);
        it.restart();
        begin();
        it.follow(2, 2);
        it.passMs(3_001);
        assertThat(it.log.recoveryPoint()).isEqualTo(1);
    }

    @Test
    void withACheckIntervalAllLogsAreCheckedTogether() {
        ReplicaContext of = it.context();
        ReplicaContext every5s = new ReplicaContext(of.brokerId(), of.shard(), of.clock(), of.io(),
                of.faults(), of.proposer(), of.cluster(), of.fetches(),
                new ReplicationLimits(10_000, 500, 100, 20, 4, 2, 2, 5_000, 1), of.throttles());
        it.passMs(5_100 - it.nowMs() % 5_000);
        assertThat(every5s.jobs().untilFlushCheckMs(1)).isEqualTo(4_900);
        assertThat(every5s.jobs().untilFlushCheckMs(4_901)).isEqualTo(9_900);
        assertThat(of.jobs().untilFlushCheckMs(4_901)).isEqualTo(4_901);
    }

    @Test
    void idleLogSetsNoTimer() {
        open(LogConfig.DEFAULT.with(new Flushing(Long.MAX_VALUE, 10)));
        it.lead(1, OneReplica.SELF);
        it.produce(1);
        it.passMs(1_000);
        long before = it.scheduler.steps();
        it.passMs(900);
        assertThat(it.scheduler.steps() - before).as("sweeps of all partitions alone").isLessThan(10);
    }

    // ---- retention

    @Test
    void expiredRecordsAreRemovedOnLeaderAndFollower() {
        LogConfig config = LogConfig.DEFAULT.with(new Retention(60_000, -1));
        open(config);
        it.lead(1, OneReplica.SELF);
        it.produce(1);
        it.passMs(55_000);
        assertThat(it.log.logStartOffset()).isZero();
        it.passMs(10_100);
        assertThat(it.log.logStartOffset()).isEqualTo(1);

        open(config);
        follow();
        it.passMs(65_100);
        assertThat(it.log.logStartOffset()).isEqualTo(1);
    }

    @Test
    void withRetentionBytes0AllRecordsAreRemoved() {
        open(LogConfig.DEFAULT.with(new Retention(-1, 0)));
        it.lead(1, OneReplica.SELF);
        it.produce(1);
        it.passMs(CHECK_MS + 100);
        assertThat(it.log.logStartOffset()).isEqualTo(1);
        assertThat(it.log.sizeInBytes()).isZero();
    }

    // ---- producers

    @Test
    void expiredProducerStateIsRemoved() {
        open(new LogConfig(Rolling.DEFAULT, Retention.DEFAULT, LogConfig.Tiering.OFF, Compaction.OFF,
                Flushing.NEVER,
                LogConfig.Acceptance.DEFAULT, 20_000, 60_000));
        it.lead(1, 1, 2, 3);
        it.produce(1, Batches.idempotent(7, (short) 0, 0, it.scheduler.clock().wallMs(), new byte[1]));
        assertThat(producers()).containsExactly(7L);
        it.passMs(19_000);
        assertThat(producers()).containsExactly(7L);
        it.passMs(CHECK_MS + 1_000);
        assertThat(producers()).isEmpty();
    }

    @Test
    void producersThatDoNotFitIntoTheResponseAreNotDescribed() {
        open(LogConfig.DEFAULT);
        it.lead(1, 1, 2, 3);
        for (int id = 0; id < 2; id++)
            it.produce(1, Batches.idempotent(id, (short) 0, 0, it.scheduler.clock().wallMs(), new byte[1]));
        AtomicInteger room = new AtomicInteger(3);
        List<Long> found = new ArrayList<>();
        for (Errors expected : List.of(Errors.NONE, Errors.POLICY_VIOLATION))
            assertThat(it.call(
                    () -> it.partition.describeProducers(room, each -> found.add(each.producerId()))))
                    .isEqualTo(expected);
        assertThat(found).containsExactly(0L, 1L);
        assertThat(room).hasValue(1);
    }

    private List<Long> producers() {
        List<Long> found = new ArrayList<>();
        it.run(() -> assertThat(
                it.partition.describeProducers(new AtomicInteger(10),
                        each -> found.add(each.producerId())))
                .isEqualTo(Errors.NONE));
        return found;
    }

    // ---- compaction

    private void compact() {
        it = new OneReplica(LogConfig.DEFAULT.with(new Rolling(1 << 20, 20_000, 0, 10 << 20, 4096))
                .with(Retention.FOR_EVER)
                .with(new Compaction(true, 0.9, 0, 20_000, 60_000)), 1);
        begin(new CleanerConfig(
                new BackgroundCopyThrottle(1, () -> Long.MAX_VALUE, it.scheduler.clock().monotonicNanos()),
                () -> 1 << 20, () -> 1_000));
        it.lead(1, OneReplica.SELF);
    }

    private void write(int key, byte @Nullable [] value) {
        it.produce(1, Batches.keyed(Compression.NONE, RecordBatch.NO_PRODUCER_ID, 0, false,
                new SimpleRecord(it.scheduler.clock().wallMs(), new byte[] {(byte) key}, value)));
    }

    @Test
    void tombstonesAreRemovedAfterDeleteRetentionMsExceptTheLastRecord() {
        compact();
        write(1, new byte[1_000]);
        write(1, null);
        write(2, null);
        it.passMs(60_000);
        assertThat(it.log.cleanedUpTo()).isEqualTo(3);
        long withBoth = it.log.sizeInBytes();
        assertThat(withBoth).isBetween(2L * RecordBatch.HEADER_BYTES, 200L);
        it.passMs(25_000);
        assertThat(it.log.sizeInBytes()).as("whoever reads up to the end gets there")
                .isEqualTo(withBoth / 2);
    }

    @Test
    void newestRecordsAreCompactedAfterMaxCompactionLagMs() {
        compact();
        for (int i = 0; i < 10; i++) write(1, new byte[1_000]);
        it.passMs(19_000);
        assertThat(it.log.sizeInBytes()).isGreaterThan(10_000);
        it.passMs(5_000);
        assertThat(it.log.cleanedUpTo()).isEqualTo(10);
        assertThat(it.log.sizeInBytes()).isLessThan(2_000);
    }
}
