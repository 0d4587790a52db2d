package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.fetch.ShardFetchSession;
import io.tidemark.replication.fetch.ShardFetchSession.FetchParams;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogConfig.Retention;
import io.tidemark.replication.log.LogConfig.Rolling;
import io.tidemark.replication.log.LogConfig.Tiering;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.replication.request.ProduceRequest;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.junit.jupiter.api.Test;

class ShardFetchSessionTest {
    private static final int ALL = ProduceRequest.ALL;

    private final OneReplica it = new OneReplica();
    private final TestFetchSessions sessions = new TestFetchSessions(it);
    private final List<FetchedPartition> results = sessions.results;

    /** The response to the producer may exceed the memory for responses, which closes the follower's connection. */
    @Test
    void sessionMayBeClosedByAWriteThatItsFetchCommits() {
        it.lead(1, 1, 2);
        Partition other = it.openAnother(1);
        ShardFetchSession session = new ShardFetchSession(it.shard, it.scheduler.clock(), sessions);
        it.produce(ALL);
        it.produce(ALL);
        it.run(() -> {
            it.partition.addPendingFetch(session::close);
            session.put(it.partition.id(), follower(1));
            session.put(other.id(), follower(1));
        });
        again(session, 500);
        it.passMs(500);
        assertThat(it.log.highWatermark()).isOne();
        assertThat(results).isEmpty();
    }

    @Test
    void followerFetchIsWokenByAnAppend() {
        it.lead(1, 1, 2);
        fetch(follower(0), 1, 500);
        assertThat(results).isEmpty();
        it.produce(ALL);
        assertThat(results).singleElement().satisfies(each -> assertThat(each.bytes()).isPositive());
    }

    @Test
    void followerIsAskedAgainAfterALateFetchHasSetItsProgressBack() {
        it.lead(1, 1, 2, 3);
        it.produce(ALL);
        fetch(follower(1), 1, 500);
        assertThat(results).isEmpty();

        it.followerFetches(2, 0, 1);

        assertThat(results).extracting(FetchedPartition::error)
                .containsExactly(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void consumerFetchIsWokenByTheHighWatermark() {
        it.lead(1, 1, 2);
        fetch(consumer(), 1, 500);
        it.produce(ALL);
        assertThat(results).isEmpty();
        it.followerFetches(2, 1, 1);
        assertThat(results).singleElement().satisfies(each -> assertThat(each.bytes()).isPositive());
    }

    @Test
    void fetchWaitsForMinBytesButNotLongerThanMaxWait() {
        it.lead(1, 1, 2);
        it.produce(ALL);
        fetch(follower(0), 10_000, 500);
        it.produce(ALL);
        it.passMs(499);
        assertThat(results).isEmpty();
        it.passMs(1);
        assertThat(results).singleElement().satisfies(each -> assertThat(each.bytes()).isGreaterThan(100));
        it.passMs(1000);
        assertThat(results).hasSize(1);
    }

    @Test
    void fetchDoesNotWaitAtTheEndOfAClosedSegment() {
        it.lead(1, 1, 2);
        it.log.reconfigure(LogConfig.DEFAULT.with(new Rolling(100, Long.MAX_VALUE, 0, 1 << 20, 4096)));
        it.produce(ALL);
        fetch(follower(0), 10_000, 500);
        assertThat(results).isEmpty();
        it.produce(ALL);
        assertThat(results).singleElement().satisfies(each -> assertThat(each.bytes()).isPositive());
    }

    @Test
    void searchContinuesAcrossManyEmptyBatches() {
        it.lead(1, 1, 2);
        int count = 200_000;
        ByteBuffer emptied = ByteBuffer.allocateDirect(count * RecordBatch.HEADER_BYTES);
        for (int i = 0; i < count; i++)
            DefaultRecordBatch.writeEmptyHeader(emptied, RecordBatch.MAGIC, RecordBatch.NO_PRODUCER_ID,
                    (short) -1, RecordBatch.NO_SEQUENCE, i, i, 1, TimestampType.CREATE_TIME, 1, false, false);
        it.run(() -> it.log.appendAsFollower(emptied.flip()));
        it.produce(ALL);
        it.followerFetches(2, count + 1, 1);
        fetch(consumer(), 1, 500);
        assertThat(results).singleElement()
                .satisfies(each -> assertThat(each.bytes()).isBetween(62, 200));
    }

    @Test
    void waitingFetchFailsAtOnceWhenTheLeaderChanges() {
        it.lead(1, 1, 2);
        fetch(consumer(), 1, 500);
        it.follow(2, 2);
        assertThat(results).singleElement()
                .satisfies(each -> assertThat(each.error()).isEqualTo(Errors.FENCED_LEADER_EPOCH));
    }

    @Test
    void fetchBeyondTheLimitIsAnsweredAfterMaxWait() {
        it.lead(1, 1, 2);
        for (int i = 0; i < 2; i++) fetch(consumer(), 1, 500);
        fetch(consumer(), 1, 500);
        it.produce(ALL);
        it.followerFetches(2, 1, 1);
        assertThat(results).hasSize(2);
        it.passMs(500);
        assertThat(results).hasSize(3).allSatisfy(each -> assertThat(each.bytes()).isPositive());
    }

    @Test
    void closedSessionIsNotAnswered() {
        it.lead(1, 1, 2);
        ShardFetchSession fetch = fetch(follower(0), 1, 500);
        it.run(fetch::close);
        it.produce(ALL);
        it.passMs(1000);
        assertThat(results).isEmpty();
    }

    @Test
    void waitingFetchDoesNotCountAsFollowerActivity() {
        it.lead(1, 1, 2, 3);
        fetch(follower(0), 10_000, 2000);
        it.produce(ALL);
        it.followerFetches(3, 1, 1);
        it.passMs(600);
        assertThat(it.proposed.element().brokers()).containsExactly(1, 3);
    }

    @Test
    void consumerThatDoesNotAdvanceGetsTheSameRecordsAgain() {
        it.lead(1, 1, 2);
        it.produce(ALL);
        it.followerFetches(2, 1, 1);
        ShardFetchSession session = fetch(consumer(), 1, 500);
        again(session, 0);
        assertThat(results).hasSize(2).allSatisfy(each -> assertThat(each.bytes()).isPositive());
    }

    @Test
    void followerThatIsStillFlushingDoesNotGetTheSameRecordsAgain() {
        it.lead(1, 1, 2);
        it.produce(ALL);
        ShardFetchSession session = fetch(follower(0), 1, 500);
        it.produce(ALL);
        again(session, 0);
        assertThat(results).hasSize(1);
        fetchFrom(session, 1);
        assertThat(results).hasSize(2).allSatisfy(each -> assertThat(each.bytes()).isPositive());
    }

    @Test
    void followerGetsTheHighWatermarkAfterTruncating() {
        it.lead(1, 1, 2, 3);
        it.produce(ALL);
        it.followerFetches(2, 1, 1);
        it.followerFetches(3, 1, 1);
        ShardFetchSession session = fetch(followerOfEpoch(5, 0), 1, 500);
        assertThat(results).singleElement().satisfies(each -> assertThat(each.diverging()).isNotNull());
        again(session, 0);
        assertThat(results).hasSize(1);
        fetchFrom(session, 1);
        assertThat(results).hasSize(2);
        assertThat(results.getLast().highWatermark()).isEqualTo(1);
    }

    @Test
    void followerGetsTheHighWatermarkAgainInANewEpoch() {
        it.lead(1, 1, 2);
        it.produce(ALL);
        ShardFetchSession session = fetch(follower(1), 1, 0);
        assertThat(results).singleElement().satisfies(each -> assertThat(each.highWatermark()).isEqualTo(1));
        it.lead(2, 1, 2);
        it.run(() -> session.put(it.partition.id(),
                new PartitionFetch(new FetchReader.Follower(2, 20, 0, FetchReader.Follower.ALL_VERIFIED), 1,
                        2, -1, 1 << 20)));
        again(session, 0);
        assertThat(results).hasSize(2);
        assertThat(results.getLast().highWatermark()).isEqualTo(1);
    }

    private void fetchFrom(ShardFetchSession session, long offset) {
        it.run(() -> session.put(it.partition.id(), follower(offset)));
        again(session, 0);
    }

    private static PartitionFetch followerOfEpoch(long offset, int lastFetchedEpoch) {
        return new PartitionFetch(new FetchReader.Follower(2, 20, 0, FetchReader.Follower.ALL_VERIFIED),
                offset, 1, lastFetchedEpoch, 1 << 20);
    }

    @Test
    void caughtUpFollowerGetsOnlyChangedPartitions() {
        it.lead(1, 1, 2);
        it.produce(ALL);
        ShardFetchSession session = fetch(follower(1), 1, 0);
        results.clear();
        again(session, 0);
        assertThat(results).isEmpty();
        it.produce(ALL);
        again(session, 0);
        assertThat(results).singleElement().satisfies(each -> assertThat(each.bytes()).isPositive());
    }

    /** The record bypasses the partition, which wakes nobody, so only a needless read finds it. */
    @Test
    void idlePartitionIsNotReadAgainBecauseTheResponseIsSmallerThanItsLimit() {
        it.lead(1, 1, 2);
        FetchParams small = new FetchParams(1, 1_000, 0);
        ShardFetchSession session = sessions.open(follower(0), small);
        results.clear();
        it.run(() -> {
            it.log.append(Batches.of(it.scheduler.clock().wallMs(), new byte[10]), 1, AppendOrigin.CLIENT);
            it.log.write();
        });
        sessions.fetch(session, small);
        assertThat(it.log.logEndOffset()).isOne();
        assertThat(results).isEmpty();
    }

    @Test
    void idleFollowerGetsTheLogStartOffsetThatRetentionHasRaised() {
        it.lead(1, 1, 2);
        it.produce(ALL);
        ShardFetchSession session = fetch(follower(1), 1, 0);
        results.clear();
        expireAllRecords();
        again(session, 0);
        assertThat(results).singleElement().satisfies(each -> assertThat(each.logStartOffset()).isEqualTo(1));
    }

    @Test
    void idleConsumerOfAFollowerGetsItsNewLogStartOffset() {
        it.lead(1, 1, 2);
        it.produce(ALL);
        it.followerFetches(2, 1, 1);
        it.follow(2, 2);
        ShardFetchSession session = fetch(
                new PartitionFetch(new FetchReader.Consumer(false, false), 1, 2, -1, 1 << 20), 1, 0);
        results.clear();
        expireAllRecords();
        again(session, 0);
        assertThat(results).singleElement().satisfies(each -> assertThat(each.logStartOffset()).isEqualTo(1));
    }

    @Test
    void consumerThatWaitsForRemoteStorageFailsWhenTheTopicStopsUsingIt() {
        it.lead(1, 1, 2);
        it.produce(ALL);
        it.followerFetches(2, 1, 1);
        expireAllRecords();
        it.run(() -> it.partition
                .reconfigure(LogConfig.DEFAULT.with(new Tiering(true, Retention.FOR_EVER, true, false,
                        LogConfig.CopyLag.NONE, LogConfig.BacklogLimit.NONE))));
        fetch(consumer(), 1, 500);
        assertThat(results).isEmpty();
        it.run(() -> it.partition.reconfigure(LogConfig.DEFAULT));
        assertThat(results).singleElement()
                .satisfies(each -> assertThat(each.error()).isEqualTo(Errors.OFFSET_OUT_OF_RANGE));
    }

    private void expireAllRecords() {
        it.run(() -> it.log.reconfigure(LogConfig.DEFAULT.with(new Retention(1, -1))));
        it.passMs(10);
        it.run(it.partition::applyRetention);
        it.passMs(10);
        assertThat(it.log.logStartOffset()).isEqualTo(it.log.logEndOffset());
    }

    @Test
    void waitingFetchCanBeCompletedEarly() {
        it.lead(1, 1, 2);
        ShardFetchSession session = fetch(follower(0), 1, 500);
        it.run(session::completeNow);
        assertThat(results).singleElement().satisfies(each -> assertThat(each.bytes()).isZero());
        it.passMs(500);
        assertThat(results).hasSize(1);
    }

    @Test
    void partitionThatIsNotHostedIsAnErrorUntilItIs() {
        it.lead(1, 1, 2);
        it.produce(ALL);
        sessions.isPartitionHosted = false;
        ShardFetchSession session = fetch(follower(0), 1, 500);
        again(session, 500);
        assertThat(results).hasSize(2)
                .allSatisfy(each -> assertThat(each.error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER));
        sessions.isPartitionHosted = true;
        again(session, 500);
        assertThat(results.getLast().bytes()).isPositive();
    }

    private PartitionFetch follower(long offset) {
        return new PartitionFetch(new FetchReader.Follower(2, 20, 0, FetchReader.Follower.ALL_VERIFIED),
                offset, 1, -1, 1 << 20);
    }

    private static PartitionFetch consumer() {
        return new PartitionFetch(new FetchReader.Consumer(false, false), 0, 1, -1, 1 << 20);
    }

    private ShardFetchSession fetch(PartitionFetch wanted, int minBytes, long maxWaitMs) {
        return sessions.open(wanted, new FetchParams(minBytes, 1 << 20, maxWaitMs));
    }

    private void again(ShardFetchSession session, long maxWaitMs) {
        sessions.fetch(session, new FetchParams(1, 1 << 20, maxWaitMs));
    }
}
