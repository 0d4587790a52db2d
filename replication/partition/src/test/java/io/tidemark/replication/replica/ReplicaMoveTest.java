package io.tidemark.replication.replica;

import static io.tidemark.replication.replica.MovableReplica.A;
import static io.tidemark.replication.replica.MovableReplica.B;
import static io.tidemark.replication.replica.MovableReplica.C;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.checkpoint.EpochEndOffset;
import io.tidemark.replication.directory.LogChunkCopier;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig.Flushing;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.partition.OneReplica;
import io.tidemark.replication.partition.OneReplica.ProduceResults;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.request.FetchPosition;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.LeaderResponse;
import io.tidemark.replication.request.MoveProgress;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.throttle.BackgroundCopyThrottle;
import io.tidemark.sim.DirectBuffers;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A replica's move to another log directory (KIP-113), and concurrent events. */
class ReplicaMoveTest {
    /** Slow enough for events during the move: a chunk takes half a second. */
    private static final long SLOW = 2_000_000;

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private MovableReplica it = new MovableReplica();

    /** Starts a move and runs until it has copied a part of the log. */
    private void begin() {
        it.bytesPerSecond = SLOW;
        it.moveTo(B);
        it.it.passMs(600);
        MoveProgress move = Objects.requireNonNull(it.move());
        assertThat(move.directory()).isEqualTo(B);
        assertThat(move.sizeInBytes()).isPositive();
        assertThat(move.offsetLag()).isPositive();
    }

    private void isAt(Path directory) {
        assertThat(it.logDirectory()).isEqualTo(directory);
        assertThat(it.directories()).containsExactly(directory.resolve("t-0").toString());
        it.hasAllThatWasAcknowledged();
    }

    @Test
    void leaderKnowsAProducerThatBeginsAfterTheMove() {
        it.leading().with(1);
        it.moveTo(B);
        it.untilMoved();

        for (int sequence = 0; sequence < 3; sequence++) {
            ProduceResults result = it.it.produce(ProduceRequest.ALL,
                    Batches.idempotent(7, (short) 0, sequence, 1, new byte[1]));
            it.it.passMs(0);
            assertThat(result.error()).as("sequence %d", sequence).isEqualTo(Errors.NONE);
        }
    }

    @Test
    void movesLeaveNoChunkOfDirectMemoryToTheCollector() {
        it.leading().with(1);
        for (Path target : List.of(B, A, B, A)) {
            long before = DirectBuffers.usedBytes();
            it.moveTo(target);
            it.untilMoved();
            assertThat(DirectBuffers.usedBytes() - before).isLessThan(LogChunkCopier.CHUNK_BYTES);
            isAt(target);
        }
    }

    @Test
    void aLogThatIsNotCachedIsMovedAfterItsLoads() {
        it.leading().with(10);
        it.it.evict();
        it.moveTo(B);
        it.it.passMs(1_000);
        assertThat(it.logDirectory()).isEqualTo(A);

        it.it.runLoads();
        it.untilMoved();
        it.it.disk.pageCache().onMiss(_ -> {});
        isAt(B);
    }

    @Test
    void aMoveIsCancelledWhileItWaitsForALoad() {
        it.leading().with(10);
        it.it.evict();
        it.moveTo(B);
        it.it.passMs(1_000);
        it.moveTo(A);
        it.untilMoved();

        assertThat(it.it.loads).isNotEmpty();
        it.it.runLoads();
        it.it.disk.pageCache().onMiss(_ -> {});
        isAt(A);
    }

    @Test
    void leaderMovesWhileItAppends() {
        it.leading().with(40);
        begin();
        while (it.move() != null) {
            it.write();
            it.it.passMs(100);
        }
        it.with(3);
        assertThat(it.acknowledged).hasSize((int) it.log().logEndOffset());
        isAt(B);
        it.restart();
        isAt(B);
    }

    @Test
    void requestsAtAnyPointOfAMoveAreAnswered() {
        for (Flushing flushing : List.of(Flushing.NEVER, Flushing.ALWAYS)) {
            it = new MovableReplica(flushing).leading().with(4);
            List<ProduceResults> produced = new ArrayList<>();
            it.it.alive.clear();
            it.it.shard.run(() -> it.it.partition.moveTo(it.it.store,
                    new BackgroundCopyThrottle(1, () -> Long.MAX_VALUE, 0), it.directory(B)));
            for (int i = 0; i < 60; i++) {
                ProduceResults produceResults = new ProduceResults();
                ByteBuffer batch = Batches.of(it.it.scheduler.clock().wallMs(), new byte[10]);
                it.it.shard.run(() -> {
                    assertThat(fetch(0, new FetchReader.Consumer(false, true)).error())
                            .isEqualTo(Errors.NONE);
                    assertThat(fetch(4, new FetchReader.Follower(2, 20, 0, FetchReader.Follower.ALL_VERIFIED))
                            .error()).isEqualTo(Errors.NONE);
                    it.it.partition.append(OneReplica.request(ProduceRequest.ALL, batch,
                            ProduceRequest.ANY_EPOCH, produceResults));
                });
                produced.add(produceResults);
                step();
            }
            it.untilMoved();
            for (ProduceResults each : produced)
                assertThat(each.error()).isIn(Errors.NONE, Errors.REQUEST_TIMED_OUT);
            assertThat(produced.stream().filter(each -> each.error() == Errors.NONE).count())
                    .isGreaterThan(20);
            isAt(B);
        }
    }

    /** A coordinator appends its next records in the callback of the last ones. */
    @Test
    void aBatchThatIsAppendedFromACallbackAtAnyPointOfAMoveIsKept() {
        for (int steps = 0; steps < 20; steps++) {
            it = new MovableReplica().leading().with(1);
            it.it.shard.run(() -> it.it.partition.moveTo(it.it.store,
                    new BackgroundCopyThrottle(1, () -> Long.MAX_VALUE, 0), it.directory(B)));
            for (int i = 0; i < steps && it.move() != null; i++) step();
            it.it.shard.run(() -> appendThen(() -> appendThen(() -> {})));
            it.untilMoved();
            assertThat(it.acknowledged).hasSize(3);
            isAt(B);
        }
    }

    private void appendThen(Runnable next) {
        ByteBuffer batch = Batches.of(it.it.scheduler.clock().wallMs(), new byte[10]);
        it.it.partition.append(new ProduceRequest(batch, AppendOrigin.CLIENT, ProduceRequest.ALL, 1_000,
                ProduceRequest.ANY_EPOCH, result -> {
                    assertThat(result.error()).isEqualTo(Errors.NONE);
                    it.noteAcknowledged(batch);
                    next.run();
                }));
    }

    private FetchedPartition fetch(long offset, FetchReader reader) {
        FetchedPartition found = it.it.partition
                .fetch(new PartitionFetch(reader, offset, 1, PartitionFetch.NO_EPOCH, 1000), true);
        found.release();
        return found;
    }

    private void step() {
        long before = it.it.scheduler.steps();
        it.it.scheduler.runUntil("a step", () -> it.it.scheduler.steps() > before, 1_000, 10);
    }

    @Test
    void moveRespectsTheThrottle() {
        it.leading().with(40);
        long before = it.it.scheduler.clock().wallMs();
        it.bytesPerSecond = 1_000_000;
        it.moveTo(B);
        it.untilMoved();
        assertThat(it.it.scheduler.clock().wallMs() - before).isBetween(2_500L, 6_000L);
        it.bytesPerSecond = 0;
        it.moveTo(C);
        it.it.passMs(60_000);
        assertThat(Objects.requireNonNull(it.move()).sizeInBytes()).isZero();
        it.bytesPerSecond = Long.MAX_VALUE;
        it.untilMoved();
        isAt(C);
    }

    @Test
    void truncationOfTheLogIsAppliedToTheCopy() {
        it.it.follow(2, 1);
        for (int i = 0; i < 40; i++) fetched(i, 1, (byte) 1);
        begin();
        it.it.follow(3, 2);
        diverged(new EpochEndOffset(1, 5));
        assertThat(it.log().logEndOffset()).isEqualTo(5);
        for (int i = 5; i < 40; i++) fetched(i, 2, (byte) 2);
        it.untilMoved();
        assertThat(it.logDirectory()).isEqualTo(B);
        assertThat(it.contents()).containsExactlyElementsOf(it.acknowledged);
        assertThat(it.log().endOffsetForEpoch(1)).isEqualTo(new EpochEndOffset(1, 5));
        assertThat(it.log().latestEpoch()).isEqualTo(2);
    }

    @Test
    void restartOfTheLogIsAppliedToTheCopy() {
        it.it.follow(2, 1);
        for (int i = 0; i < 40; i++) fetched(i, 1, (byte) 1);
        begin();
        FetchPosition position = next();
        it.it.run(() -> it.it.partition.fetching().fetched(position,
                new LeaderResponse(Errors.OFFSET_OUT_OF_RANGE, -1, 1000, null, NOTHING)));
        it.acknowledged.clear();
        fetched(1000, 1, (byte) 3);
        it.untilMoved();
        assertThat(it.log().logStartOffset()).isEqualTo(1000);
        assertThat(it.contents()).containsExactlyElementsOf(it.acknowledged);
        isAt(B);
    }

    private FetchPosition next() {
        return Objects
                .requireNonNull(it.it.<@Nullable FetchPosition>call(it.it.partition.fetching()::nextFetch));
    }

    private void fetched(long offset, int epoch, byte value) {
        byte[] bytes = new byte[MovableReplica.BATCH_BYTES];
        bytes[0] = value;
        it.acknowledged.removeIf(each -> each.offset() >= offset);
        FetchPosition position = next();
        ByteBuffer batch = Batches.placed(offset, epoch, 1, bytes);
        it.it.run(
                () -> it.it.partition.fetching().fetched(position,
                        new LeaderResponse(Errors.NONE, 0, 0, null, batch)));
        it.noteAcknowledged(batch);
    }

    private void diverged(EpochEndOffset leader) {
        FetchPosition position = next();
        it.it.run(() -> it.it.partition.fetching().fetched(position,
                new LeaderResponse(Errors.NONE, 0, 0, leader, NOTHING)));
        it.it.passMs(0);
    }

    @Test
    void recordsDeletedDuringTheMoveAreNotInTheCopy() {
        it.leading();
        for (int i = 0; i < 60; i++)
            it.it.produce(1,
                    Batches.of(it.it.scheduler.clock().wallMs(), new byte[50_000], new byte[50_000]));
        delete(3);
        begin();
        delete(11);
        it.untilMoved();
        assertThat(it.log().logStartOffset()).isEqualTo(11);
        assertThat(it.log().logEndOffset()).isEqualTo(120);
        assertThat(it.log().highWatermark()).isEqualTo(120);
        it.restart();
        assertThat(it.log().logStartOffset()).isEqualTo(11);
        delete(120);
        it.moveTo(C);
        it.untilMoved();
        assertThat(it.log().logStartOffset()).isEqualTo(120);
        assertThat(it.log().logEndOffset()).isEqualTo(120);
        isAt(C);
    }

    private void delete(long offset) {
        List<Errors> answers = new ArrayList<>();
        it.it.alive.clear();
        it.it.run(() -> it.it.partition.deleteRecords(offset, 1000, (error, _) -> answers.add(error)));
        assertThat(answers).containsExactly(Errors.NONE);
    }

    @Test
    void producersTransactionsAndEpochsAreMoved() {
        it.leading();
        long now = it.it.scheduler.clock().wallMs();
        ByteBuffer first = Batches.idempotent(5, (short) 0, 0, now, new byte[10]);
        ByteBuffer again = ByteBuffer.allocateDirect(first.remaining()).put(first.duplicate()).flip();
        it.it.produce(1, first);
        it.it.produce(1, Batches.transactional(7, (short) 0, 0, now, new byte[10]));
        append(Batches.marker(7, (short) 0, now, false), AppendOrigin.COORDINATOR);
        it.it.produce(1, Batches.transactional(8, (short) 0, 0, now, new byte[10]));
        it.leading();
        it.leading();
        PartitionLog before = it.log();
        List<String> producers = producers(before);
        it.moveTo(B);
        it.untilMoved();
        PartitionLog after = it.log();
        assertThat(after).isNotSameAs(before);
        assertThat(producers(after)).isEqualTo(producers).hasSize(3);
        assertThat(it.it.<List<?>>call(() -> after.abortedTransactions(0, 4))).hasSize(1);
        assertThat(after.lastStableOffset()).isEqualTo(3);
        assertThat(after.latestEpoch()).as("there is no record of it").isEqualTo(3);
        assertThat(after.endOffsetForEpoch(1)).isEqualTo(new EpochEndOffset(1, 4));
        assertThat(it.it.produce(1, again).results.getFirst().baseOffset()).as("a duplicate").isZero();
        it.restart();
        assertThat(producers(it.log())).isEqualTo(producers);
    }

    private void append(ByteBuffer batch, AppendOrigin origin) {
        it.it.run(() -> it.it.partition.append(
                new ProduceRequest(batch, origin, 1, 1000, ProduceRequest.ANY_EPOCH, new ProduceResults())));
    }

    private static List<String> producers(PartitionLog log) {
        List<String> found = new ArrayList<>();
        log.forEachProducer(each -> found
                .add(each.producerId() + " " + each.producerEpoch() + " " + each.lastSequence()));
        return found;
    }

    @Test
    void secondMoveReplacesTheFirst() {
        it.leading().with(40);
        begin();
        it.moveTo(C);
        it.bytesPerSecond = Long.MAX_VALUE;
        it.untilMoved();
        isAt(C);
    }

    @Test
    void moveToTheCurrentDirectoryCancelsTheMove() {
        it.leading().with(40);
        begin();
        it.moveTo(A);
        it.untilMoved();
        isAt(A);
        it.restart();
        it.untilMoved();
        isAt(A);
    }

    @Test
    void removedPartitionDeletesItsCopy() throws Exception {
        it.leading().with(40);
        begin();
        List<String> done = new ArrayList<>();
        it.it.run(
                () -> it.it.partition.remove(Errors.UNKNOWN_TOPIC_OR_PARTITION, () -> done.add("released")));
        it.it.passMs(2_000);
        assertThat(done).containsExactly("released");
        Objects.requireNonNull(it.it.store.delete(OneReplica.id().topicPartition(), 0)).remove();
        assertThat(it.directories()).isEmpty();
    }

    @Test
    void moveRestartsAfterABrokerRestart() {
        it.leading().with(40);
        begin();
        List<String> done = new ArrayList<>();
        it.it.run(() -> it.it.partition.stop(() -> done.add("released")));
        it.it.passMs(2_000);
        assertThat(done).containsExactly("released");
        it.it.store.closeCleanly(1);
        it.restart();
        assertThat(it.it.store.directories()).allMatch(each -> each.wasCleanlyStopped());
        it.bytesPerSecond = Long.MAX_VALUE;
        it.untilMoved();
        isAt(B);
    }

    @Test
    void failedTargetEndsOnlyTheMove() {
        it.leading().with(40);
        begin();
        it.it.disk.faults().failUnder(B);
        it.untilMoved();
        it.with(2);
        assertThat(it.logDirectory()).isEqualTo(A);
        assertThat(it.acknowledged).hasSize(42);
        it.hasAllThatWasAcknowledged();
        assertThat(it.directory(B).failure()).isNotNull();
        assertThat(it.directory(A).failure()).isNull();
    }

    @Test
    void fullTargetEndsTheMoveAndStaysOnline() {
        it.it.disk.faults().limitBytes(B, MoveCopy.SPARE_BYTES + 3_000_000);
        it.leading().with(40);
        it.moveTo(B);
        it.untilMoved();
        assertThat(it.directory(B).failure()).isNull();
        isAt(A);
    }

    @Test
    void failedSourceTakesTheReplicaOfflineAndEndsTheMove() {
        it.leading().with(40);
        begin();
        it.it.disk.faults().failUnder(A);
        it.it.passMs(5_000);
        assertThat(it.it.partition.isOffline()).isTrue();
        assertThat(it.move()).isNull();
        assertThat(it.directory(B).failure()).isNull();
        it.it.disk.faults().heal();
        it.restart();
        it.untilMoved();
        isAt(B);
    }

    @Test
    void acknowledgedRecordsSurviveAFailureOfAnyDiskOperation() {
        int offline = 0;
        int stayed = 0;
        int unclear = 0;
        boolean failed = true;
        for (int operation = 1; failed; operation++) {
            it = new MovableReplica(Flushing.ALWAYS).leading().with(8);
            it.bytesPerSecond = SLOW;
            it.it.disk.faults().failAt(it.it.disk.operationCount() + operation);
            it.moveTo(B);
            it.with(2);
            it.untilMoved();
            failed = it.directory(A).failure() != null || it.directory(B).failure() != null;
            it.with(2);
            if (it.it.partition.isOffline())
                offline++;
            else if (it.logDirectory().equals(A))
                stayed++;
            if (it.directories().containsAll(List.of("/a/t-0", "/b/t-0")))
                unclear++;
            it.it.disk.faults().heal();
            it.restart();
            it.hasAllThatWasAcknowledged();
            it.untilMoved();
            it.with(1);
            it.hasAllThatWasAcknowledged();
            assertThat(it.directories()).containsExactly(it.logDirectory().resolve("t-0").toString());
        }
        assertThat(offline).isPositive();
        assertThat(stayed).isGreaterThan(10);
        assertThat(unclear).as("it was not known whether the copy got the name").isPositive();
    }
}
