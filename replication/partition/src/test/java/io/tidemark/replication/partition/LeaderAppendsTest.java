package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogConfig.Flushing;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.partition.OneReplica.ProduceResults;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.replication.request.ProduceRequest;
import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class LeaderAppendsTest {
    private static final int ALL = ProduceRequest.ALL;

    private final OneReplica it = new OneReplica();

    @Test
    void batchesOfATurnAreWrittenTogetherBeforeTheyAreAnswered() {
        it.lead(1, 1, 2, 3);
        long before = it.disk.operationCount();
        ProduceResults first = new ProduceResults();
        ProduceResults second = new ProduceResults();
        it.shard.run(() -> {
            it.partition.append(OneReplica.request(1, Batches.of(1, new byte[10]), -1, first));
            it.partition.append(OneReplica.request(0, Batches.of(1, new byte[10]), -1, second));
            assertThat(first.recordsDone + second.recordsDone).isZero();
            assertThat(it.log.logEndOffset()).isZero();
        });
        it.passMs(0);

        assertThat(it.disk.operationCount() - before).isEqualTo(1);
        assertThat(first.error()).isEqualTo(Errors.NONE);
        assertThat(second.results.getFirst().baseOffset()).isEqualTo(1);
        assertThat(it.log.logEndOffset()).isEqualTo(2);
    }

    @Test
    void acksAllIsAnsweredWhenAllInSyncReplicasHaveTheBatch() {
        it.lead(1, 1, 2, 3);
        ProduceResults produceResults = it.produce(ALL);
        it.followerFetches(2, 1, 1);
        assertThat(produceResults.isWaiting()).isTrue();

        it.followerFetches(3, 1, 1);
        assertThat(produceResults.error()).isEqualTo(Errors.NONE);
        assertThat(it.log.highWatermark()).isEqualTo(1);
    }

    @Test
    void withTooFewInSyncReplicasNothingIsAppended() {
        it.lead(1, 1);
        assertThat(it.produce(ALL).error()).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        assertThat(it.log.logEndOffset()).isZero();
        assertThat(it.produce(1).error()).isEqualTo(Errors.NONE);
    }

    @Test
    void pendingProduceFailsAfterAppendWhenTheIsrBecomesTooSmall() {
        it.lead(1, 1, 2);
        ProduceResults produceResults = it.produce(ALL);
        it.lead(1, 1);
        assertThat(produceResults.error()).isEqualTo(Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND);
    }

    @Test
    void batchWithoutIdempotenceSucceedsWhenTheIsrHasGrownAgain() {
        ProduceResults results = produceWithoutIdempotenceAndShrinkIsr();
        it.followerFetches(2, 1, 1);
        assertThat(results.isWaiting()).isTrue();

        it.accept();
        assertThat(results.error()).isEqualTo(Errors.NONE);
    }

    @Test
    void batchWithoutIdempotenceTimesOutIfTheIsrStaysTooSmall() {
        ProduceResults results = produceWithoutIdempotenceAndShrinkIsr();
        it.passMs(1_000);
        assertThat(results.error()).isEqualTo(Errors.REQUEST_TIMED_OUT);
    }

    private ProduceResults produceWithoutIdempotenceAndShrinkIsr() {
        it.lead(1, 1, 2);
        ProduceResults results = it.produce(ALL);
        results.isDuplicatedByRetry = true;
        it.lead(1, 1);
        return results;
    }

    @Test
    void highWatermarkDoesNotAdvanceWhileTheIsrIsTooSmall() {
        it.lead(1, 1);
        it.produce(1);
        assertThat(it.log.highWatermark()).as("KIP-966").isZero();

        it.followerFetches(2, 1, 1);
        assertThat(it.log.highWatermark()).as("proposed is not committed").isZero();
        it.accept();
        assertThat(it.log.highWatermark()).isEqualTo(1);
    }

    @Test
    void produceTimesOutOnceAndOthersKeepWaiting() {
        it.lead(1, 1, 2, 3);
        ProduceResults early = it.produce(ALL);
        it.passMs(600);
        ProduceResults late = it.produce(ALL);
        it.passMs(399);
        assertThat(early.isWaiting()).isTrue();
        it.passMs(1);
        assertThat(early.error()).isEqualTo(Errors.REQUEST_TIMED_OUT);
        assertThat(late.isWaiting()).isTrue();

        it.followerFetches(2, 2, 1);
        it.followerFetches(3, 2, 1);
        assertThat(late.error()).isEqualTo(Errors.NONE);
        it.passMs(2000);
        assertThat(early.results).hasSize(1);
    }

    @Test
    void pendingProduceFailsWhenLeadershipIsLost() {
        it.lead(1, 1, 2, 3);
        ProduceResults all = it.produce(ALL);
        ProduceResults ofThisTurn = new ProduceResults();
        it.shard.run(() -> {
            it.partition.append(OneReplica.request(1, Batches.of(1, new byte[10]), -1, ofThisTurn));
            it.partition.assign(new PartitionRegistration(2, 2, 9, ids(1, 2, 3), ids(1, 2, 3), null));
        });
        it.passMs(0);
        assertThat(all.error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(ofThisTurn.error()).as("it was written, and acks=1 asks for no more")
                .isEqualTo(Errors.NONE);
        assertThat(it.produce(ALL).error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void pendingProduceIsKeptWhenTheSameLeaderGetsANewEpoch() {
        it.lead(1, 1, 2, 3);
        ProduceResults produceResults = it.produce(ALL);
        it.lead(2, 1, 2, 3);
        assertThat(produceResults.isWaiting()).isTrue();

        it.followerFetches(2, 1, 2);
        it.followerFetches(3, 1, 2);
        assertThat(produceResults.error()).isEqualTo(Errors.NONE);
    }

    @Test
    void duplicateIsAcknowledgedOnlyOnceItIsReplicated() {
        it.lead(1, 1, 2, 3);
        ProduceResults first = it.produce(ALL, idempotent(0));
        ProduceResults next = it.produce(ALL, idempotent(1));
        ProduceResults again = it.produce(ALL, idempotent(0));
        assertThat(it.log.logEndOffset()).isEqualTo(2);
        assertThat(again.isWaiting()).isTrue();

        it.followerFetches(2, 1, 1);
        it.followerFetches(3, 1, 1);
        assertThat(first.error()).isEqualTo(Errors.NONE);
        assertThat(again.results.getFirst().baseOffset()).isZero();
        assertThat(next.isWaiting()).isTrue();
    }

    /**
     * If it were refused, Kafka's client would retry it until the delivery timeout, and send nothing else to the
     * partition.
     */
    @Test
    void lateDuplicateWithAnUnknownOffsetIsAcknowledged() {
        it.lead(1, 1, 2, 3);
        for (int i = 0; i < 9; i++)
            it.produce(1, idempotent(i));
        ProduceResults again = it.produce(ALL, idempotent(2));
        it.followerFetches(2, 9, 1);
        assertThat(again.isWaiting()).as("until all in-sync replicas have it").isTrue();

        it.followerFetches(3, 4, 1);
        assertThat(again.error()).isEqualTo(Errors.DUPLICATE_SEQUENCE_NUMBER);
        assertThat(again.results.getFirst().baseOffset()).isEqualTo(-1);
        assertThat(it.log.logEndOffset()).isEqualTo(9);
    }

    @Test
    void emptyLogRefusesASecondBatchBeforeTheFirst() {
        it.lead(1, 1, 2, 3);
        assertThat(it.produce(1, idempotent(1)).error()).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        assertThat(it.produce(1, idempotent(0)).error()).isEqualTo(Errors.NONE);
        assertThat(it.produce(1, idempotent(1)).error()).isEqualTo(Errors.NONE);
    }

    /** Its first batch was refused by the leader before this one. */
    @Test
    void newLeaderOfWrittenLogRefusesASecondBatchBeforeTheFirst() {
        it.lead(1, 1);
        it.produce(1);
        assertThat(it.produce(1, idempotent(1)).error()).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        assertThat(it.produce(1, idempotent(2)).error()).isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
        for (int sequence = 0; sequence < 3; sequence++)
            assertThat(it.produce(1, idempotent(sequence)).error()).isEqualTo(Errors.NONE);
    }

    @Test
    void batchWithoutProducerIdMayHaveAnySequence() {
        it.lead(1, 1);
        it.produce(1);
        ByteBuffer batch = Batches.idempotent(RecordBatch.NO_PRODUCER_ID, (short) -1, 5, 1, new byte[10]);
        assertThat(it.produce(1, batch).error()).isEqualTo(Errors.NONE);
    }

    /** librdkafka fails permanently if its next batch is out of order. */
    @Test
    void producerOfARecreatedTopicIsAcceptedOnItsRetry() {
        it.lead(1, 1, 2, 3);
        assertThat(it.produce(1, idempotent(20)).error()).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        assertThat(it.produce(1, idempotent(21)).error()).as("it was on its way already")
                .isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
        assertThat(it.produce(1, idempotent(20)).error()).isEqualTo(Errors.NONE);
        assertThat(it.produce(1, idempotent(21)).error()).isEqualTo(Errors.NONE);
    }

    @Test
    void secondBatchIsRefusedUntilTheRefusedFirstOneIsAppended() {
        it.lead(1, 1);
        it.produce(1);
        assertThat(it.produce(ALL, idempotent(0)).error()).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        it.lead(1, 1, 2, 3);
        assertThat(it.produce(ALL, idempotent(1)).error()).as("it was on its way already")
                .isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
        assertThat(it.produce(ALL, idempotent(0)).isWaiting()).isTrue();
        assertThat(it.produce(ALL, idempotent(1)).isWaiting()).isTrue();
        assertThat(it.log.logEndOffset()).isEqualTo(3);
    }

    @Test
    void refusedMarkerIsNotAFirstBatch() {
        it.lead(1, 1);
        it.produce(1);
        ProduceResults refused = new ProduceResults();
        it.run(() -> it.partition.append(new ProduceRequest(Batches.marker(7, (short) 0, 1, true),
                AppendOrigin.MARKER, ALL, 1000, ProduceRequest.ANY_EPOCH, refused)));
        assertThat(refused.error()).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        it.lead(1, 1, 2, 3);
        assertThat(it.produce(1, idempotent(0)).error()).isEqualTo(Errors.NONE);
    }

    @Test
    void refusedProducerMayRestartInANewEpochAndOthersAtAnySequence() {
        it.lead(1, 1);
        it.produce(1);
        assertThat(it.produce(ALL, idempotent(3)).error()).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        it.lead(1, 1, 2, 3);
        ByteBuffer ofNextEpoch = Batches.idempotent(7, (short) 1, 4, 1, new byte[10]);
        assertThat(it.produce(1, ofNextEpoch).error()).isEqualTo(Errors.NONE);
        ByteBuffer ofAnother = Batches.idempotent(8, (short) 0, 4, 1, new byte[10]);
        assertThat(it.produce(1, ofAnother).error()).as("an earlier batch may follow")
                .isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        assertThat(it.produce(1, ofAnother).error()).as("its earlier records may be gone (KIP-360)")
                .isEqualTo(Errors.NONE);
    }

    @Test
    void produceBeyondTheLimitIsRefused() {
        it.lead(1, 1, 2, 3);
        for (int i = 0; i < 4; i++) assertThat(it.produce(ALL).isWaiting()).isTrue();
        assertThat(it.produce(ALL).error()).isEqualTo(Errors.REQUEST_TIMED_OUT);
        assertThat(it.log.logEndOffset()).as("the refused one was not appended").isEqualTo(4);
    }

    @Test
    void withFlushMessages1AcknowledgedMeansFlushedOnAllReplicas() {
        OneReplica flushing = new OneReplica(LogConfig.DEFAULT.with(Flushing.ALWAYS), 2);
        flushing.lead(1, 1, 2);
        ProduceResults produceResults = new ProduceResults();
        flushing.shard.run(() -> flushing.partition
                .append(OneReplica.request(ALL, Batches.of(1, new byte[10]), -1, produceResults)));
        while (!produceResults.isWaiting()) step(flushing);
        assertThat(flushing.log.recoveryPoint()).isZero();
        FetchReader reader = new FetchReader.Follower(2, 20, 0, FetchReader.Follower.ALL_VERIFIED);
        FetchedPartition found = flushing.shard
                .call(() -> flushing.partition.fetch(new PartitionFetch(reader, 1, 1, 1, 100), true));
        found.release();
        assertThat(produceResults.isWaiting()).as("the leader has not flushed").isTrue();

        flushing.passMs(0);
        assertThat(flushing.log.recoveryPoint()).isEqualTo(1);
        assertThat(produceResults.error()).isEqualTo(Errors.NONE);
    }

    /** Runs the scheduler for a single step. */
    private static void step(OneReplica replica) {
        long before = replica.scheduler.steps();
        replica.scheduler.runUntil("a step", () -> replica.scheduler.steps() > before, 0, 10);
    }

    @Test
    void produceWithAnotherLeaderEpochIsRefused() {
        it.lead(3, 1, 2, 3);
        assertThat(produceInEpoch(2).error()).isEqualTo(Errors.FENCED_LEADER_EPOCH);
        assertThat(produceInEpoch(4).error()).isEqualTo(Errors.UNKNOWN_LEADER_EPOCH);
        assertThat(produceInEpoch(3).error()).isEqualTo(Errors.NONE);
    }

    private ProduceResults produceInEpoch(int leaderEpoch) {
        ProduceResults produceResults = new ProduceResults();
        it.run(() -> it.partition
                .append(OneReplica.request(1, Batches.of(1, new byte[10]), leaderEpoch, produceResults)));
        return produceResults;
    }

    @Test
    void diskFailureFailsAllPendingRequests() {
        it.lead(1, 1, 2, 3);
        ProduceResults waiting = it.produce(ALL);
        it.disk.faults().failUnder(java.nio.file.Path.of("/data"));
        assertThat(it.produce(1).error()).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
        assertThat(waiting.error()).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
        assertThat(it.partition.isOffline()).isTrue();
        assertThat(it.produce(ALL).error()).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
        assertThat(it.consumerFetches(0, false).error()).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
    }

    @Test
    void failedFlushTakesTheReplicaOfflineAtOnce() {
        OneReplica flushing = new OneReplica(LogConfig.DEFAULT.with(Flushing.ALWAYS), 2);
        flushing.lead(1, 1, 2);
        flushing.disk.faults().failNext(io.tidemark.sim.DiskOperation.FORCE, java.nio.file.Path.of("/data"));
        assertThat(flushing.produce(ALL).error()).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
    }

    @Test
    void removedReplicaFailsAllRequestsAndReleasesItsLog() {
        it.lead(1, 1, 2, 3);
        ProduceResults waiting = it.produce(ALL);
        boolean[] released = new boolean[1];
        it.run(() -> it.partition.remove(Errors.UNKNOWN_TOPIC_OR_PARTITION, () -> released[0] = true));
        assertThat(waiting.error()).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(released[0]).isTrue();
        assertThat(it.log.isOffline()).isTrue();
    }

    private static ByteBuffer idempotent(int sequence) {
        return Batches.idempotent(7, (short) 0, sequence, 1, new byte[10]);
    }

    private static io.tidemark.common.metadata.image.BrokerIds ids(int... ids) {
        return io.tidemark.common.metadata.image.BrokerIds.of(ids);
    }
}
