package io.tidemark.replication.tier;

import static io.tidemark.replication.tier.TieredReplica.CONFIG;
import static io.tidemark.replication.tier.TieredReplica.range;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.log.Batches;
import io.tidemark.replication.partition.OneReplica;
import io.tidemark.replication.request.LeaderResponse;
import io.tidemark.replication.request.ProduceResult;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Replicas with empty disks begin after what is in the store. */
class TieredRestartTest {
    private static final long PRODUCER = 7;

    private final TieredReplica first = new TieredReplica(CONFIG);
    private final TieredReplica second = new TieredReplica(CONFIG, first.store, 1);

    private ByteBuffer batchOfProducer() {
        return Batches.idempotent(PRODUCER, (short) 0, 0, first.nowMs(), new byte[100]);
    }

    /** The first replica leads in epoch 1; the batch of the producer has offset 0, and is only in the store. */
    private void fillStore() {
        first.lead(1);
        first.it.produce(1, batchOfProducer());
        first.write(99);
        first.settle();
        assertThat(first.it.log.logStartOffset()).isPositive();
    }

    /** Answers the follower's fetch as a leader whose own log begins at an offset. */
    private void answerOutOfRange(long leaderStartOffset) {
        OneReplica it = second.it;
        it.run(() -> it.partition.fetching().fetched(
                Objects.requireNonNull(it.partition.fetching().nextFetch()),
                new LeaderResponse(Errors.OFFSET_OUT_OF_RANGE, -1, leaderStartOffset, null,
                        ByteBuffer.allocate(0))));
        it.passMs(100);
    }

    private void assertRetryIsRecognised(OneReplica it) {
        long end = it.partition.log().logEndOffset();
        assertThat(it.produce(1, batchOfProducer()).results).singleElement()
                .extracting(ProduceResult::baseOffset).isEqualTo(0L);
        assertThat(it.partition.log().logEndOffset()).isEqualTo(end);
    }

    @Test
    void aNewFollowerKnowsTheProducersBeforeItsLogAlsoAfterACrash() {
        fillStore();
        second.it.follow(2, 1);
        answerOutOfRange(first.it.log.logStartOffset());
        assertThat(second.it.log.logStartOffset()).isEqualTo(first.it.log.logStartOffset());
        second.it.restart();
        second.it.lead(2, 1);
        assertRetryIsRecognised(second.it);
    }

    /** The leader's compaction deletes a marker once its own log has no batch of the transaction. */
    @Test
    void aNewFollowerDoesNotWaitForTheEndOfATransactionBeforeItsLog() throws IOException {
        first.lead(1);
        first.it.produce(1, Batches.transactional(PRODUCER, (short) 0, 0, first.nowMs(), new byte[100]));
        first.write(20);
        first.end(PRODUCER, true);
        first.settle();
        second.it.follow(2, 1);
        answerOutOfRange(first.remote().segments().getFirst().endOffset());
        second.it.restart();
        second.it.lead(2, 1);
        second.write(3);
        assertThat(second.it.log.hasProducer(PRODUCER)).isTrue();
        assertThat(second.it.log.lastStableOffset()).isEqualTo(second.it.log.logEndOffset());
    }

    @Test
    void aNewFollowerBeginsAtTheEndOfARemoteSegment() throws IOException {
        fillStore();
        RemoteSegment segment = first.remote().segments().get(3);
        second.it.follow(2, 1);
        answerOutOfRange(segment.baseOffset() + 1);
        assertThat(second.it.log.logEndOffset()).isEqualTo(segment.endOffset());
    }

    @Test
    void aMissingSnapshotDoesNotKeepANewFollowerOutOfTheIsr() throws IOException {
        fillStore();
        first.store
                .delete(first.folder().names().stream().filter(each -> each.endsWith(ObjectNames.PRODUCERS))
                        .map(each -> TieredReplica.FOLDER + each).toList());
        second.it.follow(2, 1);
        answerOutOfRange(first.it.log.logStartOffset());
        assertThat(second.it.log.logEndOffset()).isEqualTo(first.it.log.logStartOffset());
    }

    @Test
    void aNewFollowerWaitsForTheStoreAndForTheManifestOfItsLeader() {
        fillStore();
        long start = first.it.log.logStartOffset();
        second.it.follow(2, 2);
        answerOutOfRange(start);
        assertThat(second.it.call(second.it.partition.fetching()::nextFetch)).as("it backs off").isNull();
        first.it.lead(2, 1);
        first.settle();
        second.faulty.takeDown();
        second.settle();
        answerOutOfRange(start);
        assertThat(second.it.log.logEndOffset()).isZero();
        second.faulty.heal();
        second.settle();
        answerOutOfRange(start);
        assertThat(second.it.log.logEndOffset()).isEqualTo(start);
    }

    @Test
    void aMoveToAnotherDirectoryKeepsTheProducersBeforeTheLog() {
        fillStore();
        OneReplica it = first.it;
        it.run(() -> it.partition.moveTo(it.store, TieredReplica.unlimited(),
                it.store.directories().getLast()));
        first.settle();
        assertThat(it.partition.log().directory()).startsWithRaw(TieredReplica.DIRECTORIES.getLast());
        assertRetryIsRecognised(it);
    }

    /** The old directory is renamed at the end of a move; a file that is missing then would count as a failed disk. */
    @Test
    void nothingIsUploadedWhileTheLogIsHeld() throws IOException {
        first.lead(1);
        first.write(20);
        first.it.run(first.it.log::hold);
        first.settle();
        assertThat(first.remote().isEmpty()).isTrue();
        first.it.run(first.it.log::release);
        first.settle();
        assertThat(first.remote().isEmpty()).isFalse();
    }

    @Test
    void anEmptyLeaderContinuesAfterTheRecordsInTheStore() throws IOException {
        fillStore();
        long stored = first.remote().endOffset();
        second.faulty.takeDown();
        second.it.lead(1_001, 1);
        second.settle();
        assertThat(second.it.produce(1).error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        second.faulty.heal();
        second.it.passMs(70_000);
        second.write(50);
        second.settle();
        assertThat(second.offsetsFrom(0)).isEqualTo(range(0, stored + 50));
        second.assertNothingIsLeftOver();
    }

    /** The new cluster counts its producer ids from 0 again. */
    @Test
    void theProducersOfARestoredLogAreForgottenByLeadersAndFollowers() throws IOException {
        fillStore();
        long stored = first.remote().endOffset();
        TieredReplica leader = new TieredReplica(CONFIG, first.store, 1);
        leader.it.lead(1_001, 1);
        leader.settle();
        second.it.follow(2, 1_001);
        answerOutOfRange(stored);
        assertThat(leader.it.log.hasProducer(PRODUCER)).isFalse();
        assertThat(second.it.log.hasProducer(PRODUCER)).isFalse();
        assertThat(second.it.log.logEndOffset()).isEqualTo(stored);
    }

    @Test
    void theFormerClusterNeitherWritesNorDeletesAnythingOfARestoredLog() throws IOException {
        fillStore();
        second.it.lead(1_001, 1);
        second.settle();
        RemoteLog restored = first.remote();
        first.write(50);
        first.settle();
        first.it.run(() -> Objects.requireNonNull(first.it.partition.tiering()).deleteAll());
        first.settle();
        assertThat(second.remote()).isEqualTo(restored);
        assertThat(second.offsetsFrom(0)).isEqualTo(range(0, restored.endOffset()));
    }

    private Errors writeWhileTheStoreIsAway(int leaderEpoch) {
        second.faulty.takeDown();
        second.it.lead(leaderEpoch, 1);
        second.settle();
        return second.it.produce(1).error();
    }

    @Test
    void anEmptyPartitionThatNobodyElseHasLedTakesWritesWhileTheStoreIsAway() {
        second.lead(0);
        second.it.restart();
        assertThat(writeWhileTheStoreIsAway(1)).isEqualTo(Errors.NONE);
    }

    @Test
    void anEmptyFollowerThatWasInSyncTakesWritesWhileTheStoreIsAway() {
        second.it.follow(2, 0);
        second.settle();
        assertThat(writeWhileTheStoreIsAway(1)).isEqualTo(Errors.NONE);
    }

    @Test
    void anEmptyReplicaThatMayHaveMissedALeaderWaitsForTheStore() {
        second.lead(0);
        second.it.restart();
        assertThat(writeWhileTheStoreIsAway(2)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void anEmptyFollowerThatWasAwayWaitsForTheStore() {
        second.it.follow(2, 0);
        second.settle();
        second.it.restart();
        assertThat(writeWhileTheStoreIsAway(1)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void theStoreOverrulesTheMarkerOfAnEmptyLog() throws IOException {
        second.it.lead(1, 1, 2);
        second.faulty.takeDown();
        second.settle();
        fillStore();
        second.it.restart();
        second.faulty.heal();
        second.lead(2);
        second.settle();
        assertThat(second.it.log.logEndOffset()).isEqualTo(first.remote().endOffset());
    }

    @Test
    void aNewPartitionDoesNotWaitForTheStore() {
        first.faulty.takeDown();
        first.it.lead(0, 1);
        assertThat(first.it.produce(1).error()).isEqualTo(Errors.NONE);
        second.faulty.takeDown();
        second.it.lead(1, 1, 2);
        assertThat(second.it.produce(1).error()).isEqualTo(Errors.NONE);
    }
}
