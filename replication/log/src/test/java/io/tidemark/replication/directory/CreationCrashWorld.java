package io.tidemark.replication.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.sim.CrashKind;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedCrash;
import io.tidemark.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * A node crashes in the first moments of a log and during its next starts, and the topic may be replaced while the node
 * is down. The log always opens, is not reported as lost, has all that was synced, and has no records of another topic.
 */
public final class CreationCrashWorld implements LongConsumer {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final int STARTS = 8;
    private static final LogConfig TWO_BATCHES_IN_EACH_SEGMENT = LogConfig.DEFAULT
            .with(new LogConfig.Rolling(150, Long.MAX_VALUE, 0, 1 << 20, 4_096));

    @Override
    public void accept(long seed) {
        assertThatNoException().isThrownBy(new CrashingNode(seed)::run);
    }

    /** The bounds on the offsets of a topic's log after any crash. */
    private static final class ExpectedLog {
        private long minStart;
        private long maxStart;
        private long minEnd;
        private long maxEnd;
    }

    private static final class CrashingNode {
        private final SimulatedDisk disk;
        private final SeededRandomness random;
        private Uuid topicId = new Uuid(1, 1);
        private ExpectedLog expected = new ExpectedLog();

        CrashingNode(long seed) {
            disk = new SimulatedDisk(seed);
            random = new SeededRandomness(seed);
        }

        void run() throws IOException, LogDirectoryRefusedException {
            for (int start = 0; start < STARTS; start++) {
                CrashKind kind = random.oneIn(4) ? CrashKind.PROCESS : CrashKind.POWER;
                disk.faults().crashInNext(1 + random.nextLong(120), kind);
                try {
                    serve();
                    if (kind == CrashKind.POWER)
                        disk.powerFailure(random);
                    else
                        disk.processCrash();
                } catch (SimulatedCrash earlier) {
                    // The disk has applied the crash.
                }
                disk.restart();
                if (random.oneIn(2))
                    replaceTopic();
            }
        }

        private void replaceTopic() {
            topicId = new Uuid(1, topicId.getLeastSignificantBits() + 1);
            expected = new ExpectedLog();
        }

        private void serve() throws IOException, LogDirectoryRefusedException {
            LogStore store = open();
            store.recordBrokerEpoch(1);
            PartitionLog log = store.create(PARTITION, topicId);
            assertThat(store.lostLogs()).isEmpty();
            assertThat(log.logStartOffset()).as("the start").isBetween(expected.minStart, expected.maxStart);
            assertThat(log.logEndOffset()).as("the end").isBetween(expected.minEnd, expected.maxEnd);
            assertThat(log.sizeInBytes()).as("the size")
                    .isGreaterThanOrEqualTo(
                            (log.logEndOffset() - log.logStartOffset()) * Batches.ofSize(1, 1).remaining());
            for (int steps = random.nextInt(8); steps > 0; steps--)
                step(store, log);
            if (random.oneIn(4))
                stop(store, log);
        }

        private void step(LogStore store, PartitionLog log) throws IOException {
            switch (random.nextInt(10)) {
                case 0 -> {
                    log.flush();
                    expected.minEnd = log.logEndOffset();
                }
                case 1 -> deleteRecords(store, log);
                case 2 -> truncate(store, log);
                case 3, 4 -> store.checkpoint();
                default -> append(log, 1 + random.nextInt(4));
            }
        }

        private void append(PartitionLog log, int batches) {
            expected.maxEnd = Math.max(expected.maxEnd, log.logEndOffset() + batches);
            for (int i = 0; i < batches; i++)
                log.append(Batches.ofSize(1, 1), 0, AppendOrigin.CLIENT);
            log.write();
        }

        private void deleteRecords(LogStore store, PartitionLog log) throws IOException {
            expected.maxStart = Math.max(expected.maxStart, log.logEndOffset());
            log.advanceHighWatermark(log.logEndOffset());
            log.advanceLogStartOffset(log.logEndOffset()).mark();
            store.checkpoint();
            expected.minStart = log.logStartOffset();
        }

        private void truncate(LogStore store, PartitionLog log) throws IOException {
            long end = Math.max(log.logStartOffset(), log.logEndOffset() - 1);
            expected.minEnd = Math.min(expected.minEnd, end);
            Objects.requireNonNull(store.directoryOf(PARTITION)).truncate(Map.of(log, end));
        }

        /** The stop does not flush a log that was retired since another topic has taken its name. */
        private void stop(LogStore store, PartitionLog log) {
            if (random.oneIn(2)) {
                log.retire();
                replaceTopic();
            }
            store.closeCleanly(1);
            expected.minEnd = log.isOffline() ? 0 : log.logEndOffset();
        }

        private LogStore open() throws LogDirectoryRefusedException {
            SimulatedClock clock = new SimulatedClock();
            FailingFaultHandler faults = new FailingFaultHandler();
            LogEnvironment owner = new LogEnvironment(disk, clock, random, faults, 10);
            return LogStore.open(new LogStore.Setup(disk, clock, random, faults, _ -> owner,
                    _ -> TWO_BATCHES_IN_EACH_SEGMENT, 1), List.of(Path.of("/data")), 1, "cluster");
        }
    }
}
