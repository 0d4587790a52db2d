package io.tidemark.replication.replica;

import static io.tidemark.replication.replica.MovableReplica.A;
import static io.tidemark.replication.replica.MovableReplica.B;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.checkpoint.EpochEndOffset;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogConfig.Compaction;
import io.tidemark.replication.log.LogConfig.Retention;
import io.tidemark.replication.log.LogConfig.Rolling;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.partition.OneReplica;
import io.tidemark.replication.partition.UnscrubbedPartitions;
import io.tidemark.replication.record.LogRead;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.request.LeaderResponse;
import io.tidemark.replication.shard.ShardPartitions;
import io.tidemark.replication.throttle.BackgroundCopyThrottle;
import io.tidemark.replication.throttle.CleanerConfig;
import io.tidemark.sim.CrashKind;
import io.tidemark.sim.SimulatedCrash;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A replica is compacted while it serves requests, and every other operation on its log has priority. */
class ReplicaCleaningTest {
    private static final int KEYS = 5;
    private static final LogConfig CONFIG = LogConfig.DEFAULT
            .with(new Rolling(100_000, Long.MAX_VALUE, 0, 10 << 20, 4096)).with(Retention.FOR_EVER)
            .with(new Compaction(true, 0.1, 0, Long.MAX_VALUE, 1_000));

    private final OneReplica it = new OneReplica(CONFIG, 1, List.of(A, B));
    private final TreeMap<String, Integer> newest = new TreeMap<>();
    private long bytesPerSecond = Long.MAX_VALUE;
    private ShardPartitions partitions = lead(1);
    private int written;

    private ShardPartitions lead(int epoch) {
        it.lead(epoch, OneReplica.SELF);
        CleanerConfig config = new CleanerConfig(
                new BackgroundCopyThrottle(1, () -> bytesPerSecond, it.scheduler.clock().monotonicNanos()),
                () -> 1 << 20,
                () -> 1_000);
        ShardPartitions begun = UnscrubbedPartitions.of(it.context(), 300_000, config);
        it.run(() -> {
            begun.add(it.partition);
            begun.begin();
        });
        return begun;
    }

    private void write(int batches) {
        for (int i = 0; i < batches; i++) {
            String key = "key " + ++written % KEYS;
            byte[] value = new byte[9_000];
            ByteBuffer.wrap(value).putInt(written);
            it.produce(1, Batches.keyed(Compression.NONE, RecordBatch.NO_PRODUCER_ID, 0, false,
                    new SimpleRecord(it.scheduler.clock().wallMs(), key.getBytes(StandardCharsets.UTF_8),
                            value)));
            newest.put(key, written);
        }
    }

    /** Returns the last value of each key when the log is read from its start. */
    private Map<String, Integer> read() {
        TreeMap<String, Integer> found = new TreeMap<>();
        PartitionLog log = it.partition.log();
        it.run(() -> {
            for (long at = log.logStartOffset(); at < log.logEndOffset();) {
                if (!(log.read(at, log.logEndOffset(), 50_000,
                        true) instanceof LogRead.Records(LogRegion region)))
                    throw new AssertionError("nothing at " + at);
                for (var batch : records(region).batches()) {
                    for (Record each : batch)
                        found.put(StandardCharsets.UTF_8.decode(each.key()).toString(),
                                each.value().getInt());
                    at = batch.nextOffset();
                }
            }
        });
        return found;
    }

    private static MemoryRecords records(LogRegion region) {
        try {
            ByteBuffer bytes = ByteBuffer.allocate(region.bytes());
            region.read(bytes);
            return MemoryRecords.readableRecords(bytes.flip());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            region.release();
        }
    }

    private boolean isRunning() {
        return it.call(() -> it.partition.cleaning().isRunning());
    }

    @Test
    void compactionKeepsConcurrentWritesAndTheNewestValueOfEachKey() {
        bytesPerSecond = 400_000;
        for (int i = 0; i < 20; i++) {
            write(12);
            it.passMs(300);
            assertThat(read()).isEqualTo(newest);
        }
        bytesPerSecond = Long.MAX_VALUE;
        it.passMs(10_000);
        assertThat(read()).isEqualTo(newest);
        assertThat(it.partition.log().sizeInBytes()).isLessThan(300_000);
        assertThat(it.partition.log().cleanedUpTo()).isGreaterThan(200);
    }

    @Test
    void truncationWaitsForTheCompactionToStop() {
        bytesPerSecond = 1_000;
        write(60);
        it.passMs(2_000);
        assertThat(isRunning()).isTrue();
        it.follow(2, 2);
        long cut = it.partition.log().logEndOffset() - 3;
        it.run(() -> it.partition.fetching().fetched(
                Objects.requireNonNull(it.partition.fetching().nextFetch()),
                new LeaderResponse(Errors.NONE, 0, 0,
                        new EpochEndOffset(1, cut), ByteBuffer.allocateDirect(0))));
        it.passMs(1_000);
        assertThat(it.partition.log().logEndOffset()).isEqualTo(cut);
    }

    @Test
    void movedReplicaIsCompactedInItsNewDirectory() {
        bytesPerSecond = 1_000;
        write(60);
        it.passMs(2_000);
        assertThat(isRunning()).isTrue();
        bytesPerSecond = Long.MAX_VALUE;
        BackgroundCopyThrottle moves = new BackgroundCopyThrottle(1, () -> Long.MAX_VALUE,
                it.scheduler.clock().monotonicNanos());
        it.run(() -> it.partition.moveTo(it.store, moves, directory(B)));
        it.passMs(20_000);
        assertThat(it.partition.log().directory().getParent()).isEqualTo(B);
        assertThat(it.partition.log().cleanedUpTo()).isPositive();
        assertThat(read()).isEqualTo(newest);
    }

    private LogDirectory directory(Path path) {
        return it.store.directories().stream().filter(each -> each.path().equals(path)).findFirst()
                .orElseThrow();
    }

    @Test
    void replicaCanBeRemovedDuringCompaction() {
        bytesPerSecond = 1_000;
        write(60);
        it.passMs(2_000);
        AtomicBoolean released = new AtomicBoolean();
        it.run(() -> {
            partitions.remove(it.partition.id());
            it.partition.remove(Errors.UNKNOWN_TOPIC_OR_PARTITION, () -> released.set(true));
        });
        it.passMs(1_000);
        assertThat(released).isTrue();
        assertThat(isRunning()).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void crashAtAnyOperationKeepsTheNewestValueOfEachKey(CrashKind kind) {
        int epoch = 1;
        int crashes = 0;
        for (int operation = 1; operation < 200; operation += 3) {
            write(40);
            it.run(it.partition.log()::write);
            it.passMs(500);
            it.disk.faults().crashInNext(operation, kind);
            try {
                it.passMs(3_000);
            } catch (SimulatedCrash onTheShard) {
                // A crash on an I/O thread ends the process without an exception here.
            }
            if (!it.disk.isCrashed())
                break;
            crashes++;
            it.restart();
            it.disk.faults().heal();
            partitions = lead(++epoch);
            assertThat(read().keySet()).isEqualTo(newest.keySet());
            if (kind == CrashKind.PROCESS)
                assertThat(read()).isEqualTo(newest);
        }
        assertThat(crashes).isGreaterThan(5);
    }
}
