package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.checkpoint.EpochEndOffset;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogConfig.Rolling;
import io.tidemark.replication.partition.OneReplica.ProduceResults;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.FoundEpochEnd;
import io.tidemark.replication.request.FoundOffset;
import io.tidemark.replication.request.OffsetQuery;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.replication.request.ProduceRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.junit.jupiter.api.Test;

class PartitionReadsTest {
    private static final int ALL = ProduceRequest.ALL;

    private final OneReplica it = new OneReplica();

    @Test
    void consumersReadCommittedRecordsAndFollowersAll() {
        it.lead(1, 1, 2);
        it.produce(ALL);
        assertThat(it.consumerFetches(0, false).bytes()).isZero();
        assertThat(it.followerFetches(2, 0, 1).bytes()).isPositive();
        it.followerFetches(2, 1, 1);
        assertThat(it.consumerFetches(0, false).bytes()).isPositive();
    }

    /** Compaction leaves such a batch where its record was the last of a producer. */
    @Test
    void aRepairGetsEmptiedBatchesAndReadsBelowTheHighWatermark() {
        it.follow(2, 2);
        ByteBuffer emptied = ByteBuffer.allocateDirect(RecordBatch.HEADER_BYTES);
        DefaultRecordBatch.writeEmptyHeader(emptied, RecordBatch.MAGIC, 7, (short) 0, 0, 0, 0, 1,
                TimestampType.CREATE_TIME, 1, false, false);
        it.run(() -> {
            it.log.appendAsFollower(emptied.flip());
            it.log.appendAsFollower(Batches.placed(1, 1, 1, new byte[10]));
            it.log.write();
        });
        assertThat(repairFetches().bytes()).isZero();
        it.lead(3, 1, 2);
        it.followerFetches(2, 2, 3);
        int recordBytes = it.consumerFetches(0, false).bytes();
        assertThat(repairFetches().bytes()).isEqualTo(RecordBatch.HEADER_BYTES + recordBytes);
    }

    private FetchedPartition repairFetches() {
        FetchedPartition found = it
                .call(() -> it.partition.fetch(new PartitionFetch(new FetchReader.Repair(), 0,
                        PartitionFetch.NO_EPOCH, PartitionFetch.NO_EPOCH, 1 << 20), true));
        found.release();
        return found;
    }

    @Test
    void fetchResponseHasTheHighWatermarkThatTheFetchAdvanced() {
        it.lead(1, 1, 2);
        it.produce(ALL);
        assertThat(it.followerFetches(2, 1, 1).highWatermark()).isEqualTo(1);
    }

    @Test
    void readCommittedStopsAtAnOpenTransactionAndListsAbortedOnes() {
        it.lead(1, 1, 2);
        it.produce(ALL, Batches.of(1, new byte[10]));
        it.produce(ALL, Batches.transactional(7, (short) 0, 0, 1, new byte[10]));
        it.followerFetches(2, 2, 1);
        FetchedPartition open = it.consumerFetches(0, true);
        assertThat(open.lastStableOffset()).isEqualTo(1);
        assertThat(it.consumerFetches(1, true).bytes()).isZero();
        assertThat(it.consumerFetches(1, false).bytes()).isPositive();

        ProduceResults produceResults = new ProduceResults();
        ByteBuffer abort = Batches.marker(7, (short) 0, 1, false);
        it.run(() -> it.partition
                .append(new ProduceRequest(abort, AppendOrigin.COORDINATOR, ALL, 1000, 1, produceResults)));
        it.followerFetches(2, 3, 1);
        assertThat(it.consumerFetches(1, true).aborted()).singleElement()
                .satisfies(aborted -> assertThat(aborted.producerId()).isEqualTo(7));
        assertThat(it.consumerFetches(1, false).aborted()).isEmpty();
    }

    @Test
    void offsetAboveTheLogEndIsOutOfRange() {
        it.lead(1, 1, 2);
        it.produce(1);
        assertThat(it.consumerFetches(2, false).error()).isEqualTo(Errors.OFFSET_OUT_OF_RANGE);
        assertThat(it.consumerFetches(1, false).error()).isEqualTo(Errors.NONE);
    }

    @Test
    void readerWithADivergedLogGetsTheDivergingEpoch() {
        it.lead(1, 1, 2);
        it.produce(1);
        it.lead(4, 1, 2);
        it.produce(1);
        FetchReader follower = new FetchReader.Follower(2, 20, 0, FetchReader.Follower.ALL_VERIFIED);
        PartitionFetch ofEpoch2 = new PartitionFetch(follower, 2, 4, 2, 100);
        FetchedPartition answer = it.call(() -> it.partition.fetch(ofEpoch2, true));
        assertThat(answer.diverging()).isEqualTo(new EpochEndOffset(1, 1));
        assertThat(answer.records()).isNull();
        assertThat(it.log.highWatermark()).as("it said nothing of what it has").isZero();
    }

    // ---- offsets

    @Test
    void earliestAndLatestOffsetsDependOnTheReader() {
        it.lead(1, 1, 2);
        it.produce(ALL);
        it.produce(ALL);
        it.followerFetches(2, 1, 1);
        assertThat(find(OffsetQuery.EARLIEST, false)).isEqualTo(FoundOffset.of(-1, 0, 1));
        assertThat(find(OffsetQuery.EARLIEST_LOCAL, false)).isEqualTo(FoundOffset.of(-1, 0, 1));
        assertThat(find(OffsetQuery.LATEST, false)).isEqualTo(FoundOffset.of(-1, 1, 1));
        assertThat(find(OffsetQuery.LATEST, true)).isEqualTo(FoundOffset.of(-1, 2, 1));
    }

    @Test
    void recordsBelowTheHighWatermarkAreFoundByTimestamp() {
        it.lead(1, 1, 2);
        long nowMs = it.scheduler.clock().wallMs();
        it.produce(ALL, Batches.of(nowMs, new byte[10]));
        it.produce(ALL, Batches.of(nowMs + 10, new byte[10]));
        it.followerFetches(2, 1, 1);
        assertThat(find(nowMs, false)).isEqualTo(FoundOffset.of(nowMs, 0, 1));
        assertThat(find(nowMs + 1, false)).isEqualTo(FoundOffset.of(-1, -1, -1));
        it.followerFetches(2, 2, 1);
        assertThat(find(nowMs + 1, false)).isEqualTo(FoundOffset.of(nowMs + 10, 1, 1));
        assertThat(find(OffsetQuery.MAX_TIMESTAMP, false)).isEqualTo(FoundOffset.of(nowMs + 10, 1, 1));
    }

    @Test
    void newLeaderReturnsNoLatestOffsetBelowItsPredecessors() {
        it.lead(1, 1, 2);
        it.produce(ALL);
        it.lead(2, 1, 2);
        assertThat(find(OffsetQuery.LATEST, false).error()).as("KIP-207")
                .isEqualTo(Errors.OFFSET_NOT_AVAILABLE);
        assertThat(find(OffsetQuery.EARLIEST, false).error()).isEqualTo(Errors.NONE);
        it.followerFetches(2, 1, 2);
        assertThat(find(OffsetQuery.LATEST, false)).isEqualTo(FoundOffset.of(-1, 1, 2));
    }

    @Test
    void forConsumersAnEpochEndsAfterACopiedGapAndForFollowersBeforeIt() {
        it.follow(2, 6);
        it.run(() -> {
            it.log.appendAsFollower(Batches.placed(0, 3, 5, new byte[1], new byte[1]));
            it.log.appendAsFollower(Batches.placed(70, 5, 6, new byte[1]));
            it.log.appendAsFollower(Batches.placed(71, 6, 6, new byte[1]));
            it.log.write();
        });
        it.lead(7, 1, 2);

        assertThat(it.call(() -> it.partition.findEpochEnd(7, 3)).end()).isEqualTo(new EpochEndOffset(3, 2));
        assertThat(Stream.of(3, 4, 5, 6, 7, 8).map(
                epoch -> it.call(() -> it.partition.findLatestEpochEnd(7, epoch)).end().endOffset()))
                .containsExactly(70L, 70L, 71L, 72L, 72L, -1L);
    }

    @Test
    void offsetsAreReturnedOnlyByTheLeaderOfTheClientsEpoch() {
        it.lead(2, 1, 2);
        assertThat(find(new OffsetQuery(OffsetQuery.EARLIEST, 1, false, false)).error())
                .isEqualTo(Errors.FENCED_LEADER_EPOCH);
        assertThat(find(new OffsetQuery(OffsetQuery.EARLIEST, 3, false, false)).error())
                .isEqualTo(Errors.UNKNOWN_LEADER_EPOCH);
        assertThat(it.call(() -> it.partition.findEpochEnd(2, 2)))
                .isEqualTo(new FoundEpochEnd(Errors.NONE, new EpochEndOffset(2, 0)));
        it.follow(2, 3);
        assertThat(find(OffsetQuery.EARLIEST, false).error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(it.call(() -> it.partition.findEpochEnd(3, 2)).error())
                .isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void timestampSearchOpensAFewSegmentsPerAttempt() throws IOException {
        it.lead(1, 1, 2);
        it.log.reconfigure(LogConfig.DEFAULT.with(new Rolling(100, Long.MAX_VALUE, 0, 1 << 20, 4096)));
        for (int i = 0; i < 50; i++) it.produce(1);
        it.run(it.log::flush);
        it.store.checkpoint();
        it.restart();
        it.lead(2, 1, 2);
        it.followerFetches(2, 50, 2);
        int attempts = 1;
        while (find(0, false).isSearchUnfinished()) attempts++;
        assertThat(attempts).isBetween(3, 4);
        assertThat(find(0, false).offset()).isZero();
    }

    private FoundOffset find(long timestampMs, boolean byReplica) {
        return find(new OffsetQuery(timestampMs, -1, false, byReplica));
    }

    private FoundOffset find(OffsetQuery query) {
        return it.call(() -> it.partition.findOffset(query));
    }

    // ---- deleting records

    @Test
    void deletionCompletesWhenAllLiveReplicasHaveDeleted() {
        it.lead(1, 1, 2, 3);
        it.produce(ALL);
        it.produce(ALL);
        it.followerFetches(2, 2, 1);
        it.followerFetches(3, 2, 1);
        it.alive.remove(3);
        it.lead(1, 1, 2);
        List<String> results = new ArrayList<>();
        it.run(() -> it.partition.deleteRecords(1, 1000, (error, low) -> results.add(error + " " + low)));
        assertThat(it.consumerFetches(0, false).error()).isEqualTo(Errors.OFFSET_OUT_OF_RANGE);
        assertThat(results).isEmpty();

        FetchReader follower = new FetchReader.Follower(2, 20, 1, FetchReader.Follower.ALL_VERIFIED);
        it.run(() -> it.partition.fetch(new PartitionFetch(follower, 2, 1, 1, 100), true));
        assertThat(results).containsExactly("NONE 1");
    }

    @Test
    void deletionTimesOutIfAReplicaDoesNotDelete() {
        it.lead(1, 1, 2, 3);
        it.produce(ALL);
        it.followerFetches(2, 1, 1);
        it.followerFetches(3, 1, 1);
        List<String> results = new ArrayList<>();
        it.run(() -> it.partition.deleteRecords(-1, 300, (error, low) -> results.add(error + " " + low)));
        it.passMs(299);
        assertThat(results).isEmpty();
        it.passMs(1);
        assertThat(results).containsExactly("REQUEST_TIMED_OUT 0");
        assertThat(it.log.logStartOffset()).isEqualTo(1);
    }

    @Test
    void uncommittedRecordsAreNotDeleted() {
        it.lead(1, 1, 2, 3);
        it.produce(ALL);
        List<String> results = new ArrayList<>();
        it.run(() -> it.partition.deleteRecords(1, 300, (error, low) -> results.add(error + " " + low)));
        assertThat(results).containsExactly("OFFSET_OUT_OF_RANGE -1");
    }
}
