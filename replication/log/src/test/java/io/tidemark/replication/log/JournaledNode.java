package io.tidemark.replication.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.directory.LogDirectoryRefusedException;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.journal.DirectoryWriter;
import io.tidemark.replication.journal.TailDisk;
import io.tidemark.replication.journal.TailLimits;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.record.AppendOutcome;
import io.tidemark.replication.record.LogRead;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedProcess;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/** One process with a log directory whose logs a shard writes as replicas do, through the tails and the journal. */
final class JournaledNode {
    static final Path DATA = Path.of("/data");

    private static final FaultHandler FAULTS = new FailingFaultHandler();

    /** An open log, and what stores it. All methods are for the shard. */
    final class OpenLog {
        final PartitionLog log;
        private final TailCommits commits;
        private final GroupCommit flushes;

        OpenLog(PartitionLog log, Runnable onStored) {
            this.log = log;
            commits = new TailCommits(log, shard, onStored);
            flushes = new GroupCommit(log, shard, io, _ -> onStored.run(), onStored, ms -> ms);
        }

        /** Returns the batch as the log has it. */
        ByteBuffer append(int valueBytes) {
            byte[] value = new byte[valueBytes];
            random.nextBytes(value);
            ByteBuffer batch = Batches.of(scheduler.clock().wallMs(), value);
            assertThat(log.append(batch.duplicate(), 1, AppendOrigin.CLIENT))
                    .isInstanceOf(AppendOutcome.Appended.class);
            log.write();
            storeIfDue();
            return batch;
        }

        void storeIfDue() {
            commits.commitIfDue();
            flushes.flushIfDue();
        }

        void stop(Runnable then) {
            commits.stop(() -> flushes.stop(then));
        }

        void resume() {
            commits.resume();
            flushes.resume();
        }
    }

    final SimulatedProcess process;
    final SimulatedShard shard;
    final Executor io;
    final TailDisk tails;
    final LogStore store;
    private final SimulatedScheduler scheduler;
    private final SeededRandomness random;

    /** Opens the directory, and so replays its journal. */
    JournaledNode(SimulatedScheduler scheduler, Disk disk, SeededRandomness random, LogConfig config,
            TailLimits limits,
            int maxDelayMs) {
        this(scheduler, disk, random, config, limits, maxDelayMs, scheduler.process("node"));
    }

    JournaledNode(SimulatedScheduler scheduler, Disk disk, SeededRandomness random, LogConfig config,
            TailLimits limits, int maxDelayMs, SimulatedProcess process) {
        this.scheduler = scheduler;
        this.random = random;
        this.process = process;
        shard = process.shard("shard");
        io = process.pool("io", 2, 1_000, maxDelayMs);
        tails = SimulatedTails.on(disk, List.of(DATA), List.of(shard), limits, scheduler.clock(), random,
                SimulatedTails.threads(process, scheduler, maxDelayMs));
        LogEnvironment owner = new LogEnvironment(tails, scheduler.clock(), random, FAULTS,
                2 + random.nextInt(6));
        try {
            store = LogStore.open(
                    new LogStore.Setup(tails, scheduler.clock(), random, FAULTS, _ -> owner, _ -> config, 1),
                    List.of(DATA), 1, "cluster");
        } catch (LogDirectoryRefusedException e) {
            throw new AssertionError(e);
        }
    }

    static TopicPartition partition(int number) {
        return new TopicPartition("t", number);
    }

    /** Opens or creates a log; not on the shard. */
    OpenLog open(int number, Runnable onStored) {
        return new OpenLog(store.create(partition(number), new Uuid(1, 1)), onStored);
    }

    LogDirectory directory() {
        return store.directories().getFirst();
    }

    DirectoryWriter writer() {
        return tails.writerOf(DATA);
    }

    /** Returns the batch of one record at an offset. */
    static ByteBuffer batchAt(PartitionLog log, long offset) {
        LogRead read = log.read(offset, offset + 1, 1, true);
        if (!(read instanceof LogRead.Records(LogRegion region)))
            throw new AssertionError("offset " + offset + " of " + log.directory() + " is " + read);
        ByteBuffer batch = ByteBuffer.allocate(region.bytes());
        try {
            region.read(batch);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            region.release();
        }
        return batch.flip();
    }
}
