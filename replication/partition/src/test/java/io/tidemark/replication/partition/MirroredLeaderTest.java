package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.id.Era;
import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.record.MirrorBounds;
import io.tidemark.replication.checkpoint.EpochEndOffset;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.metadata.Mirroring;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.request.FetchPosition;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.FoundEpochEnd;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.request.ProduceResult;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MirroredLeaderTest {
    private static final int EPOCH = Era.firstEpoch(1);
    private static final MirrorBounds NO_BOUNDS = MirrorBounds.getDefaultInstance();
    private static final Mirroring READ_ONLY = new Mirroring(true, 1, NO_BOUNDS, false);
    private static final Mirroring PROMOTED = new Mirroring(false, 1, NO_BOUNDS, false);
    private static final long PRODUCER = 7;

    private final OneReplica it = new OneReplica(
            LogConfig.DEFAULT.with(new LogConfig.Compaction(true, 0.5, 0, Long.MAX_VALUE, 1_000)), 2);

    @BeforeEach
    void lead() {
        it.lead(EPOCH, READ_ONLY);
    }

    @Test
    void copiedBatchesKeepOffsetsAndEpochs() {
        copy(plain(0, 3), plain(10, 5));
        assertThat(it.log.logEndOffset()).isEqualTo(11);
        assertThat(it.log.epochAt(0)).isEqualTo(3);
        assertThat(it.log.lastBatchHeader()).extracting(RecordBatch::baseOffset, RecordBatch::leaderEpoch)
                .containsExactly(10L, 5);
        assertThat(it.log.highWatermark()).isZero();
    }

    @Test
    void clientsNeitherWriteNorDelete() {
        assertThat(it.produce(1).results).containsExactly(ProduceResult.READ_ONLY);
        List<Errors> deletions = new ArrayList<>();
        it.run(() -> it.partition.deleteRecords(0, 100, (error, _) -> deletions.add(error)));
        assertThat(deletions).containsExactly(Errors.POLICY_VIOLATION);
    }

    @Test
    void aCoordinatorMustSendItsMarkerAgain() {
        assertThat(commit(0, 0)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(it.log.logEndOffset()).isZero();
    }

    @Test
    void aFollowerWithLaterEpochsOfTheSourceTruncates() {
        copy(plain(0, 3));
        PartitionFetch fetch = new PartitionFetch(
                new FetchReader.Follower(2, 20, 0, FetchReader.Follower.ALL_VERIFIED), 9, EPOCH, 4, 100);
        assertThat(it.call(() -> it.partition.fetch(fetch, true)).diverging())
                .isEqualTo(new EpochEndOffset(3, 1));
    }

    @Test
    void onlyAFollowerOutsideTheIsrDiscardsUncommittedRecordsOfACompactedCopy() {
        copy(plain(0, 3), plain(1, 3));
        it.run(() -> it.partition.assign(new PartitionRegistration(1, EPOCH + 1, 100, BrokerIds.of(1, 2, 3),
                BrokerIds.of(1, 2), READ_ONLY)));
        IntFunction<FetchedPartition> fetch = broker -> it.call(() -> it.partition.fetch(
                new PartitionFetch(new FetchReader.Follower(broker, 10L * broker, 0, 1), 2, EPOCH + 1, 3,
                        100),
                true));
        assertThat(fetch.apply(2).diverging()).isNull();
        assertThat(fetch.apply(3).diverging()).isEqualTo(new EpochEndOffset(3, 1));
    }

    @Test
    void aFollowerOfACompactedCopyNamesItsUncommittedRecords() {
        copy(plain(0, 3));
        it.run(() -> it.partition.assign(new PartitionRegistration(2, EPOCH + 1, 100, BrokerIds.of(1, 2, 3),
                BrokerIds.of(2, 3), READ_ONLY)));
        assertThat(it.call(it.partition.fetching()::nextFetch))
                .isEqualTo(new FetchPosition(2, EPOCH + 1, 1, 3, 0, 0));
    }

    @Test
    void consumersValidateEpochsOfBothClusters() {
        copy(plain(0, 3), plain(1, 5));
        assertThat(it.call(() -> it.partition.findEpochEnd(EPOCH, 3)))
                .isEqualTo(new FoundEpochEnd(Errors.NONE, new EpochEndOffset(3, 1)));
        assertThat(it.call(() -> it.partition.findEpochEnd(EPOCH, EPOCH)))
                .isEqualTo(new FoundEpochEnd(Errors.NONE, new EpochEndOffset(5, 2)));
    }

    @Test
    void aLogBelowItsBaseOffsetBeginsThereOnce() {
        Mirroring based = new Mirroring(true, 1, NO_BOUNDS.toBuilder().setBaseOffset(500).build(), false);
        it.lead(EPOCH + 1, based);
        copy(plain(500, 0));
        it.lead(EPOCH + 2, based);
        assertThat(List.of(it.log.logStartOffset(), it.log.logEndOffset())).containsExactly(500L, 501L);
    }

    @Test
    void recordsThatTheSourceHasDeletedWithinItsFirstBatchAreNeverCommittedAsReadable() {
        it.lead(EPOCH + 1, new Mirroring(true, 1, NO_BOUNDS.toBuilder().setLogStartOffset(2).build(), false));
        copy(MemoryRecords.withRecords(0, Compression.NONE, 0, record(), record(), record()).buffer());
        it.followerFetches(2, 3, EPOCH + 1);
        it.followerFetches(3, 3, EPOCH + 1);
        assertThat(List.of(it.log.logStartOffset(), it.log.highWatermark())).containsExactly(2L, 3L);
    }

    @Test
    void aTruncationIsAgreedWhenAllReplicasInSyncHaveFetched() {
        copy(plain(0, 3), plain(1, 3));
        it.lead(EPOCH + 1,
                new Mirroring(true, 1, NO_BOUNDS.toBuilder().setTruncationOffset(1).build(), false));
        assertThat(it.log.logEndOffset()).isEqualTo(1);
        it.followerFetches(2, 1, EPOCH + 1);
        it.followerFetches(3, 2, EPOCH + 1);
        assertThat(mirroring().doReplicasAgree()).isFalse();
        it.followerFetches(3, 1, EPOCH + 1);
        assertThat(mirroring().doReplicasAgree()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aProducerIdOfTheSourceIsFreeAfterThePromotion(boolean stopsCleanly) {
        copy(ofProducer(0, 0, false));
        it.lead(EPOCH + 1, PROMOTED);
        restart(stopsCleanly, EPOCH + 2);
        assertThat(produce(ofProducer(0, 0, false)).baseOffset()).as("the same id, epoch and sequence")
                .isEqualTo(1);
        restart(stopsCleanly, EPOCH + 3);
        assertThat(produce(ofProducer(0, 0, false)).baseOffset()).as("its retry").isEqualTo(1);
        assertThat(it.log.logEndOffset()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPromotionAbortsOnlyTheSourcesTransactions(boolean stopsCleanly) {
        copy(ofProducer(0, 9, true));
        it.lead(EPOCH + 1, PROMOTED);
        restart(stopsCleanly, EPOCH + 2);
        assertThat(produce(ofProducer(0, 0, true)).baseOffset()).as("in a lower producer epoch").isEqualTo(2);
        restart(stopsCleanly, EPOCH + 3);
        assertThat(commit(0, 0)).isEqualTo(Errors.NONE);
        assertThat(it.log.logEndOffset()).isEqualTo(4);
        assertThat(it.log.abortedTransactions(0, 4)).extracting(AbortedTransaction::firstOffset)
                .containsExactly(0L);
    }

    @Test
    void theSourcesCoordinatorDoesNotFenceThisClusters() {
        copy(ofProducer(0, 0, true), marker(1, 0, 50));
        it.lead(EPOCH + 1, PROMOTED);
        produce(ofProducer(0, 0, true));
        assertThat(commit(0, 2)).isEqualTo(Errors.NONE);
    }

    @Test
    void electionsThatReachTheNextEraAbortNothing() {
        it.lead(EPOCH + 1, PROMOTED);
        produce(ofProducer(0, 0, true));
        it.lead(Era.firstEpoch(2), PROMOTED);
        produce(plain(0, 0));
        assertThat(it.log.isInTransaction(PRODUCER, (short) 0)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aGapMayBeWiderThanAnIndexCanAddress(boolean stopsCleanly) {
        long far = 5_000_000_000L;
        copy(plain(0, 0), plain(far, 0), plain(far + 1, 0), plain(2 * far, 1));
        restart(stopsCleanly, EPOCH + 1);
        assertThat(it.log.logEndOffset()).isEqualTo(2 * far + 1);
        assertThat(it.followerFetches(2, 1, EPOCH + 1).bytes()).isEqualTo(2 * plain(0, 0).remaining());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCopiedGapIsNoDamageInATopicThatIsNoLongerCompacted(boolean stopsCleanly) {
        copy(plain(0, 0), plain(10, 0));
        restart(stopsCleanly, EPOCH + 1);
        it.run(() -> it.partition.reconfigure(LogConfig.DEFAULT));
        assertThat(it.followerFetches(2, 5, EPOCH + 1).bytes()).isEqualTo(plain(0, 0).remaining());
    }

    private LeaderMirroring mirroring() {
        return Objects.requireNonNull(it.partition.mirroring());
    }

    private void copy(ByteBuffer... batches) {
        for (ByteBuffer each : batches)
            it.run(() -> assertThat(mirroring().append(each)).isNull());
    }

    private void restart(boolean stopsCleanly, int leaderEpoch) {
        it.store.recordBrokerEpoch(10);
        if (stopsCleanly)
            it.run(() -> it.partition.stop(() -> it.store.closeCleanly(10)));
        it.restart();
        it.lead(leaderEpoch, PROMOTED);
    }

    private ProduceResult produce(ByteBuffer batch) {
        return it.produce(1, batch).results.getFirst();
    }

    private Errors commit(int producerEpoch, int coordinatorEpoch) {
        OneReplica.ProduceResults results = new OneReplica.ProduceResults();
        it.run(() -> it.partition.append(new ProduceRequest(marker(0, producerEpoch, coordinatorEpoch),
                AppendOrigin.MARKER, 1, 100, ProduceRequest.ANY_EPOCH, results)));
        return results.error();
    }

    private ByteBuffer plain(long offset, int leaderEpoch) {
        return MemoryRecords.withRecords(offset, Compression.NONE, leaderEpoch, record()).buffer();
    }

    private ByteBuffer ofProducer(long offset, int producerEpoch, boolean isTransactional) {
        return MemoryRecords.withRecords(RecordBatch.MAGIC, offset, Compression.NONE,
                TimestampType.CREATE_TIME, PRODUCER, (short) producerEpoch, 0, 0, isTransactional, record())
                .buffer();
    }

    private ByteBuffer marker(long offset, int producerEpoch, int coordinatorEpoch) {
        return MemoryRecords.withEndTransactionMarker(offset, it.scheduler.clock().wallMs(), 0, PRODUCER,
                (short) producerEpoch, new EndTransactionMarker(ControlRecordType.COMMIT, coordinatorEpoch))
                .buffer();
    }

    private SimpleRecord record() {
        return new SimpleRecord(it.scheduler.clock().wallMs(), new byte[1], new byte[1]);
    }
}
