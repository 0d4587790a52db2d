package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.ForwardingDisk;
import io.tidemark.replication.checkpoint.OffsetFileName;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.sim.DiskOperation;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each batch closes a segment, and the only I/O thread takes long for each operation on the disk. */
class SmallSegmentsTest implements Clock {
    private static final long OPERATION_MS = 50;
    private static final int BACKLOG = 20;
    private static final LogConfig KEEPING = LogConfig.DEFAULT
            .with(new LogConfig.Rolling(100, Long.MAX_VALUE, 0, 1 << 20, 4_096))
            .with(new LogConfig.Retention(-1, -1));

    private LongSupplier taskMs = () -> 0;
    private final Queue<Runnable> io = new ArrayDeque<>();
    private final OneReplica it = new OneReplica(KEEPING, 1, List.of(Path.of("/data")),
            (_, context) -> new ReplicaContext(context.brokerId(), context.shard(), this, this::queue,
                    context.faults(), context.proposer(), context.cluster(), context.fetches(),
                    context.limits(),
                    context.throttles()));
    private long elapsedMs;
    private long longestTaskMs;
    private boolean isQueueFull;
    private boolean hasSyncfs;
    private long operationMs = OPERATION_MS;
    private int directorySyncs;
    private final Disk disk = new ForwardingDisk(it.disk) {
        @Override
        public boolean syncFileSystem(Path path) throws IOException {
            return hasSyncfs && super.syncFileSystem(path);
        }

        @Override
        public void syncDirectory(Path directory) throws IOException {
            directorySyncs++;
            super.syncDirectory(directory);
        }
    };

    @Override
    public long wallMs() {
        return SimulatedClock.START_WALL_MS;
    }

    @Override
    public long monotonicNanos() {
        return TimeUnit.MILLISECONDS.toNanos(elapsedMs + taskMs.getAsLong());
    }

    private void queue(Runnable task) {
        if (isQueueFull)
            throw new RejectedExecutionException();
        io.add(task);
    }

    private void runTask() {
        long before = it.disk.operationCount();
        taskMs = () -> (it.disk.operationCount() - before) * operationMs;
        io.remove().run();
        longestTaskMs = Math.max(longestTaskMs, taskMs.getAsLong());
        elapsedMs += taskMs.getAsLong();
        taskMs = () -> 0;
        it.passMs(10);
    }

    private void runAllTasks() {
        while (!io.isEmpty())
            runTask();
    }

    private void produce(int batches) {
        for (int i = 0; i < batches; i++)
            it.produce(1);
    }

    private TestWrite write() {
        return new TestWrite(it.partition, 1, 10).admit(it);
    }

    private void limitRetention() {
        it.log.reconfigure(KEEPING.with(new LogConfig.Retention(-1, 100)));
        it.run(it.partition::applyRetention);
    }

    @BeforeEach
    void beginALongFlush() {
        it.log.transferTo(
                new LogEnvironment(disk, this, new SeededRandomness(1), new FailingFaultHandler(), 16));
        it.lead(1, OneReplica.SELF);
        produce(BACKLOG);
        runTask();
        longestTaskMs = 0;
        runTask();
    }

    @Test
    void longFlushLetsOtherJobsRun() {
        runAllTasks();
        assertThat(it.log.recoveryPoint()).isEqualTo(BACKLOG);
        assertThat(longestTaskMs).isLessThan(10 * OPERATION_MS);
    }

    @Test
    void flushTakesSeveralThreadsOnlyWhileTheirQueueIsShort() {
        runTask();
        assertThat(io).hasSize(4);
        elapsedMs += 1_000;
        for (int i = 0; i < 4; i++)
            runTask();
        assertThat(io).hasSize(1);
    }

    @Test
    void rejectedSlicesAreRetried() {
        isQueueFull = true;
        runTask();
        isQueueFull = false;
        it.passMs(10);
        runAllTasks();
        assertThat(it.log.recoveryPoint()).isEqualTo(BACKLOG);
    }

    @Test
    void failedSliceEndsTheFlushAfterTheOtherSlices() {
        runTask();
        it.disk.faults().failAt(it.disk.operationCount() + 1);
        runTask();
        assertThat(it.log.isOffline()).isFalse();
        runAllTasks();
        assertThat(it.log.isOffline()).isTrue();
        assertThat(it.log.recoveryPoint()).isEqualTo(2);
    }

    @Test
    void manySegmentsShareTheirSyncs() {
        hasSyncfs = true;
        directorySyncs = 0;
        failSyncOfAClosedSegment();
        runAllTasks();
        assertThat(it.log.recoveryPoint()).isEqualTo(BACKLOG);
        assertThat(directorySyncs).isOne();
    }

    @Test
    void eachFileIsSyncedIfAcknowledgementsWaitForIt() {
        hasSyncfs = true;
        it.log.reconfigure(KEEPING.with(new LogConfig.Flushing(1, Long.MAX_VALUE)));
        produce(BACKLOG);
        failSyncOfAClosedSegment();
        runAllTasks();
        assertThat(it.log.isOffline()).isTrue();
    }

    private void failSyncOfAClosedSegment() {
        it.disk.faults().failNext(DiskOperation.FORCE,
                it.log.directory().resolve(OffsetFileName.of(it.log.logEndOffset() - 2, ".log")));
    }

    @Test
    void waitingDeletionsShareTheirSyncs() throws IOException {
        runAllTasks();
        operationMs = 0;
        directorySyncs = 0;
        long segmentBytes = it.log.sizeInBytes() / BACKLOG;
        for (int kept = BACKLOG - 1; kept > 0; kept--) {
            it.log.reconfigure(KEEPING.with(new LogConfig.Retention(-1, kept * segmentBytes)));
            it.run(it.partition::applyRetention);
        }
        runAllTasks();
        assertThat(directorySyncs).as("two for the first deletion, and two for all others").isEqualTo(4);
        assertThat(files(".log")).isOne();
        it.passMs(KEEPING.fileDeleteDelayMs());
        runAllTasks();
        assertThat(files(".deleted")).isZero();
    }

    @Test
    void restartDeletesUnfinishedSnapshots() throws IOException {
        assertThat(files(".snapshot.tmp")).isPositive();
        it.restart();
        assertThat(files(".snapshot.tmp")).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void slicedFlushSurvivesAPowerFailure(boolean isBulk) throws IOException {
        hasSyncfs = isBulk;
        runAllTasks();
        List<Disk.Entry> flushed = it.disk.list(it.log.directory());
        it.disk.powerFailure(new SeededRandomness(1));
        it.disk.restart();
        assertThat(it.disk.list(it.log.directory())).isEqualTo(flushed);
        assertThat(files(".snapshot")).isEqualTo(BACKLOG - 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void longDeletionLetsOtherJobsRunUnlessItCannotBeQueued(boolean isRejected) throws IOException {
        runAllTasks();
        it.run(() -> it.partition.deleteRecords(BACKLOG - 1, 1_000, (_, _) -> {}));
        isQueueFull = isRejected;
        runTask();
        assertThat(files(".log")).isEqualTo(isRejected ? 1 : BACKLOG - 1);
        isQueueFull = false;
        runAllTasks();
        assertThat(files(".log")).isOne();

        longestTaskMs = 0;
        it.passMs(KEEPING.fileDeleteDelayMs());
        runAllTasks();
        assertThat(files(".deleted")).isZero();
        assertThat(longestTaskMs).isEqualTo(OPERATION_MS);
    }

    private long files(String suffix) throws IOException {
        return it.disk.names(it.log.directory()).stream().filter(name -> name.endsWith(suffix)).count();
    }

    @Test
    void logStaysNearItsRetentionWhileItsWriterContinues() {
        limitRetention();
        for (int i = 0; i < 400; i++)
            write();
        while (!io.isEmpty()) {
            assertThat(it.log.segmentCount()).as("two flushes, with a quota of 64 each").isLessThan(141);
            runTask();
        }
        assertThat(it.log.logEndOffset()).isEqualTo(BACKLOG + 400);
    }

    @Test
    void logWithinItsRetentionHasALargeQuota() {
        int passed = 0;
        while (passed < 100 && write().hasProceeded)
            passed++;
        assertThat(passed).as("about a hundredth of the quota").isBetween(15, 40);
    }

    @Test
    void stalledFlushStopsHoldingWriters() {
        limitRetention();
        produce(100);
        TestWrite write = write();
        assertThat(write.hasProceeded).isFalse();
        elapsedMs += 5_000;
        it.passMs(10);
        assertThat(write.hasProceeded).isTrue();
    }

    @Test
    void followerDelaysItsFetches() {
        limitRetention();
        produce(5);
        it.follow(2, 2);
        assertThat(it.call(it.partition.fetching()::throttledMs)).isPositive();
        runAllTasks();
        assertThat(it.call(it.partition.fetching()::throttledMs)).isZero();
    }
}
