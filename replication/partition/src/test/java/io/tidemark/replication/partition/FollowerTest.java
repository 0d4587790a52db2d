package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.replication.checkpoint.EpochEndOffset;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogConfig.Flushing;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.replica.LogJobs;
import io.tidemark.replication.request.FetchPosition;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.LeaderResponse;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.sim.DiskOperation;
import io.tidemark.sim.LoggedLines;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class FollowerTest {
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    @RegisterExtension
    final LoggedLines logged = new LoggedLines(LogJobs.class);

    private OneReplica it = new OneReplica();

    @Test
    void followerAppendsTheLeadersBatchesAndFetchesFromItsNewEnd() {
        it.follow(2, 1);
        assertThat(next()).isEqualTo(new FetchPosition(2, 1, 0, -1, 0, FetchReader.Follower.ALL_VERIFIED));
        fetched(0, 1, 0, 0);
        assertThat(next()).isEqualTo(new FetchPosition(2, 1, 1, 1, 0, FetchReader.Follower.ALL_VERIFIED));
        assertThat(it.timesReady).isEqualTo(2);
    }

    @Test
    void highWatermarkIsTheLeadersLimitedToTheOwnLog() {
        it.follow(2, 1);
        fetched(0, 1, 7, 0);
        assertThat(it.log.highWatermark()).isEqualTo(1);
        assertThat(it.consumerFetches(0, false).bytes()).isPositive();
        fetched(1, 1, 1, 0);
        assertThat(it.log.highWatermark()).isEqualTo(1);
        assertThat(it.consumerFetches(1, false).bytes()).isZero();
    }

    @Test
    void followerServesOnlyConsumersThatMayReadFromFollowers() {
        it.follow(2, 1);
        PartitionFetch leaderOnly = new PartitionFetch(new FetchReader.Consumer(false, true), 0, -1, -1, 100);
        assertThat(it.call(() -> it.partition.fetch(leaderOnly, true)).error())
                .isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(it.followerFetches(3, 0, 1).error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(it.consumerFetches(0, false).error()).isEqualTo(Errors.NONE);
    }

    @Test
    void aSyncedFollowerReportsOnlyWhatItHasFlushed() {
        it = new OneReplica(LogConfig.DEFAULT.with(Flushing.ALWAYS), 2);
        it.follow(2, 1);
        FetchPosition position = next();
        it.shard.run(
                () -> assertThat(it.partition.fetching().fetched(position, answer(batch(0, 1), 1, 0, null)))
                        .isFalse());
        while (it.log.logEndOffset() == 0) step();
        assertThat(it.shard.call(it.partition.fetching()::nextFetch)).isNull();
        assertThat(it.shard.call(it.partition.fetching()::replicated)).isEqualTo(position);
        int timesReady = it.timesReady;
        it.passMs(0);
        assertThat(it.log.recoveryPoint()).isEqualTo(1);
        assertThat(it.timesReady).isEqualTo(timesReady + 1);
        assertThat(next().fetchOffset()).isEqualTo(1);
    }

    private void step() {
        long before = it.scheduler.steps();
        it.scheduler.runUntil("a step", () -> it.scheduler.steps() > before, 0, 10);
    }

    @Test
    void followerTruncatesWhereTheLogsDiverge() {
        it.follow(2, 1);
        for (int i = 0; i < 3; i++) fetched(i, 1, 0, 0);
        it.follow(3, 2);
        diverged(new EpochEndOffset(1, 2));
        assertThat(it.log.logEndOffset()).isEqualTo(2);
        assertThat(next()).isEqualTo(new FetchPosition(3, 2, 2, 1, 0, FetchReader.Follower.ALL_VERIFIED));
        assertThat(logged.messages()).singleElement().asString().matches("Truncated \\S+ from offset 3 to 2");
    }

    @Test
    void followerForgetsTheProducersOfRecordsThatTheLeaderCanNoLongerCompare() {
        it.follow(2, 1);
        FetchPosition first = next();
        ByteBuffer uncommitted = Batches.idempotent(7, (short) 0, 0, 0, new byte[1]);
        new RecordBatch().wrap(uncommitted, 0).setLeaderEpoch(1);
        it.shard.run(() -> it.partition.fetching().fetched(first, answer(uncommitted, 0, 0, null)));
        it.passMs(0);
        assertThat(producerIds()).containsExactly(7L);

        // The next leader had another record at offset 0, and has deleted it.
        it.follow(3, 2);
        FetchPosition last = next();
        it.run(() -> it.partition.fetching().fetched(last, answer(NOTHING, 2, 1, new EpochEndOffset(1, 0))));

        assertThat(producerIds()).as("or a retry would be acknowledged as a duplicate").isEmpty();
        assertThat(it.log.logStartOffset()).isEqualTo(1);
    }

    private List<Long> producerIds() {
        List<Long> ids = new ArrayList<>();
        it.log.forEachProducer(each -> ids.add(each.producerId()));
        return ids;
    }

    @Test
    void truncationThatTheIoThreadsRejectAtFirstReturnsTheLogToItsShard() {
        it.follow(2, 1);
        for (int i = 0; i < 3; i++) fetched(i, 1, 0, 0);
        it.follow(3, 2);
        LogEnvironment owner = it.log.owner();
        FetchPosition position = next();
        it.shard.run(() -> {
            for (int i = 0; i < OneReplica.MAX_IO_TASKS; i++) it.context().io().execute(() -> {});
            it.partition.fetching().fetched(position, answer(NOTHING, 0, 0, new EpochEndOffset(1, 2)));
        });
        it.passMs(1_000);
        assertThat(it.log.logEndOffset()).isEqualTo(2);
        assertThat(it.log.owner()).isSameAs(owner);
    }

    @Test
    void divergenceInAnEpochThatOnlyTheLeaderHasIsSearchedFromThePreviousOne() {
        it.follow(2, 1);
        fetched(0, 1, 0, 0);
        fetched(1, 1, 0, 0);
        it.follow(2, 4);
        fetched(2, 4, 0, 0);
        it.follow(3, 5);
        diverged(new EpochEndOffset(3, 9));
        assertThat(next()).as("KIP-279: what it has of epoch 4 is wrong, what it has of 1 may be right")
                .isEqualTo(new FetchPosition(3, 5, 2, 1, 0, FetchReader.Follower.ALL_VERIFIED));
    }

    @Test
    void epochWithoutRecordsIsDroppedWhenFollowing() {
        it.follow(2, 1);
        fetched(0, 1, 0, 0);
        it.lead(5, 1, 2, 3);
        it.follow(2, 6);
        assertThat(next().lastFetchedEpoch()).isEqualTo(1);
        fetched(1, 4, 0, 0);
        assertThat(it.log.logEndOffset()).as("a record of epoch 4, before its own 5").isEqualTo(2);
    }

    @Test
    void followerBehindTheLogStartTruncatesFullyAndRefetches() {
        it.follow(2, 1);
        fetched(0, 1, 1, 0);
        FetchPosition position = next();
        it.run(() -> it.partition.fetching().fetched(position,
                new LeaderResponse(Errors.OFFSET_OUT_OF_RANGE, -1, 40, null, NOTHING)));
        assertThat(it.log.logStartOffset()).isEqualTo(40);
        assertThat(next()).isEqualTo(new FetchPosition(2, 1, 40, -1, 40, FetchReader.Follower.ALL_VERIFIED));
        fetched(40, 1, 41, 40);
        assertThat(it.log.highWatermark()).isEqualTo(41);
    }

    @Test
    void anOffsetOutOfRangeWithoutALaterLogStartDeletesNothing() {
        it.follow(2, 1);
        fetched(0, 1, 1, 0);
        FetchPosition position = next();
        it.run(() -> it.partition.fetching().fetched(position,
                new LeaderResponse(Errors.OFFSET_OUT_OF_RANGE, -1, -1, null, NOTHING)));
        assertThat(next()).isEqualTo(position);
    }

    @Test
    void theLeadersLogStartDeletesNothingAboveTheHighWatermark() {
        it.follow(2, 1);
        fetched(0, 1, 0, 1);
        assertThat(it.log.logStartOffset()).isZero();
    }

    @Test
    void emptyLogThatStartsInsideTheLeadersFirstBatchAppendsAllOfIt() {
        for (Flushing flushing : List.of(Flushing.NEVER, Flushing.ALWAYS)) {
            it = new OneReplica(LogConfig.DEFAULT.with(flushing), 2);
            it.follow(2, 1);
            FetchPosition position = next();
            it.run(() -> it.partition.fetching().fetched(position,
                    new LeaderResponse(Errors.OFFSET_OUT_OF_RANGE, -1, 41, null, NOTHING)));
            FetchPosition amidst = next();
            ByteBuffer batch = Batches.placed(40, 1, 1, new byte[1], new byte[1], new byte[1]);
            it.run(() -> it.partition.fetching().fetched(amidst, answer(batch, 43, 41, null)));
            it.passMs(0);
            assertThat(next())
                    .isEqualTo(new FetchPosition(2, 1, 43, 1, 41, FetchReader.Follower.ALL_VERIFIED));
            assertThat(it.consumerFetches(41, false).bytes()).isPositive();
        }
    }

    @Test
    void followerAdoptsTheLeadersLogStart() {
        it.follow(2, 1);
        fetched(0, 1, 2, 0);
        fetched(1, 1, 2, 2);
        assertThat(it.log.logStartOffset()).isEqualTo(2);
        assertThat(it.consumerFetches(0, false).error()).isEqualTo(Errors.OFFSET_OUT_OF_RANGE);
    }

    @Test
    void followerThatIsBehindDoesNotMakeAConsumerResetItsPosition() {
        it.assign(2, 1, 2, 3);
        assertThat(it.consumerFetches(793, false).error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        fetched(0, 1, 800, 0);
        assertThat(it.consumerFetches(793, false).error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void responseForAnotherPositionIsIgnored() {
        it.follow(2, 1);
        FetchPosition position = next();
        fetched(0, 1, 0, 0);
        it.run(() -> it.partition.fetching().fetched(position, answer(batch(0, 1), 1, 0, null)));
        assertThat(it.log.logEndOffset()).isEqualTo(1);

        FetchPosition ofEpoch1 = next();
        it.follow(3, 2);
        it.run(() -> it.partition.fetching().fetched(ofEpoch1, answer(batch(1, 1), 2, 0, null)));
        assertThat(it.log.logEndOffset()).isEqualTo(1);
        assertThat(it.log.highWatermark()).isZero();
    }

    @Test
    void divergenceOfALogThatHasBeenReplacedSinceIsIgnored() {
        it.follow(2, 2);
        fetched(0, 2, 0, 0);
        FetchPosition before = new FetchPosition(2, 2, 1, 1, 0, FetchReader.Follower.ALL_VERIFIED);
        it.run(() -> it.partition.fetching().fetched(before,
                answer(NOTHING, 0, 0, new EpochEndOffset(1, 0))));
        assertThat(it.log.logEndOffset()).isEqualTo(1);
    }

    @Test
    void damagedBatchesAreRejected() {
        it.follow(2, 1);
        ByteBuffer batch = batch(0, 1);
        batch.put(70, (byte) (batch.get(70) ^ 1));
        FetchPosition position = next();
        it.run(() -> it.partition.fetching().fetched(position, answer(batch, 5, 0, null)));
        assertThat(it.log.logEndOffset()).isZero();
        assertThat(next()).isEqualTo(position);
    }

    @Test
    void replicaElectedDuringTruncationLeadsAfterwards() {
        it.follow(2, 1);
        fetched(0, 1, 0, 0);
        fetched(1, 1, 0, 0);
        it.follow(3, 2);
        FetchPosition position = next();
        it.shard.run(() -> {
            it.partition.fetching().fetched(position, answer(NOTHING, 1, 0, new EpochEndOffset(1, 1)));
            it.partition
                    .assign(new PartitionRegistration(1, 3, 99, BrokerIds.of(1, 2, 3), BrokerIds.of(1, 2),
                            null));
            assertThat(it.partition.isLeader()).isFalse();
            assertThat(it.partition
                    .fetch(new PartitionFetch(new FetchReader.Consumer(false, false), 0, -1, -1, 9),
                            true)
                    .error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        });
        it.passMs(0);
        assertThat(it.partition.isLeader()).isTrue();
        assertThat(it.log.logEndOffset()).isEqualTo(1);
        assertThat(it.produce(1).results.getFirst().baseOffset()).isEqualTo(1);
    }

    @Test
    void replicaRemovedDuringTruncationReleasesItsLogAfterwards() {
        it.follow(2, 1);
        fetched(0, 1, 0, 0);
        FetchPosition position = next();
        boolean[] released = new boolean[1];
        it.shard.run(() -> {
            it.partition.fetching().fetched(position, answer(NOTHING, 0, 0, new EpochEndOffset(-1, 0)));
            it.partition.remove(Errors.UNKNOWN_TOPIC_OR_PARTITION, () -> released[0] = true);
            assertThat(released[0]).isFalse();
        });
        it.passMs(0);
        assertThat(released[0]).isTrue();
    }

    @Test
    void diskFailureDuringTruncationTakesTheReplicaOffline() {
        it.follow(2, 1);
        fetched(0, 1, 0, 0);
        fetched(1, 1, 0, 0);
        it.disk.faults().failNext(DiskOperation.TRUNCATE, Path.of("/data"));
        diverged(new EpochEndOffset(1, 1));
        assertThat(it.partition.isOffline()).isTrue();
        assertThat(it.consumerFetches(0, false).error()).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
    }

    @Test
    void diskFailureDuringAnAppendTakesTheReplicaOffline() {
        it.follow(2, 1);
        it.disk.faults().failNext(DiskOperation.WRITE, Path.of("/data"));
        fetched(0, 1, 1, 0);
        assertThat(it.partition.isOffline()).isTrue();
        assertThat(it.log.logEndOffset()).isZero();
        assertThat(it.call(it.partition.fetching()::nextFetch)).isNull();
    }

    @Test
    void followerWithoutALeaderDoesNotFetch() {
        it.follow(-1, 1);
        assertThat(it.call(it.partition.fetching()::nextFetch)).isNull();
        it.follow(2, 2);
        assertThat(next().leader()).isEqualTo(2);
    }

    @Test
    void highWatermarkIsRestoredFromTheCheckpointAfterARestart() {
        it.follow(2, 1);
        fetched(0, 1, 1, 0);
        it.store.checkpoint();
        fetched(1, 1, 2, 0);
        it.restart();
        assertThat(it.log.highWatermark()).isEqualTo(1);
        assertThat(it.log.logEndOffset()).isEqualTo(2);
    }

    // ---- helpers

    private FetchPosition next() {
        FetchPosition next = it.call(it.partition.fetching()::nextFetch);
        if (next == null)
            throw new AssertionError("nothing to ask");
        return next;
    }

    /** Handles a response of the leader with one record. */
    private void fetched(long offset, int epoch, long highWatermark, long logStart) {
        FetchPosition position = next();
        it.run(() -> it.partition.fetching().fetched(position,
                answer(batch(offset, epoch), highWatermark, logStart, null)));
    }

    private void diverged(EpochEndOffset leader) {
        FetchPosition position = next();
        it.run(() -> it.partition.fetching().fetched(position, answer(NOTHING, 0, 0, leader)));
        it.passMs(0);
    }

    private static LeaderResponse answer(ByteBuffer records, long highWatermark, long logStart,
            @Nullable EpochEndOffset diverging) {
        return new LeaderResponse(Errors.NONE, highWatermark, logStart, diverging, records);
    }

    private static ByteBuffer batch(long offset, int epoch) {
        return Batches.placed(offset, epoch, 1, new byte[10]);
    }
}
