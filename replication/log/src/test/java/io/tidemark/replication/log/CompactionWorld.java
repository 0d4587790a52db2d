package io.tidemark.replication.log;

import io.tidemark.replication.compaction.KeyOffsets;
import io.tidemark.replication.compaction.LogCleaning;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.log.CompactionModel.Batch;
import io.tidemark.replication.log.CompactionModel.Entry;
import io.tidemark.replication.log.LogConfig.Compaction;
import io.tidemark.replication.log.LogConfig.Retention;
import io.tidemark.replication.log.LogConfig.Rolling;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.record.AppendOutcome;
import io.tidemark.replication.record.AppendOutcome.Appended;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.sim.CrashKind;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedCrash;
import io.tidemark.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/** Writes, compacts, truncates and crashes one log, controlled by a seed, next to a {@link CompactionModel}. */
final class CompactionWorld {
    static final long DELETE_RETENTION_MS = 5_000;

    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final List<Compression> CODECS = List.of(Compression.NONE, Compression.NONE,
            Compression.gzip().build(), Compression.lz4().build(), Compression.zstd().build());

    final SimulatedDisk disk;
    final SimulatedClock clock = new SimulatedClock();
    final CompactionModel model = new CompactionModel();
    final CompactionInvariants invariants = new CompactionInvariants(this);
    private final SeededRandomness random;
    private final LogConfig config;
    private final int keys;
    private final long tableBytes;
    private LogStore store;
    private PartitionLog log;
    private @Nullable LogCleaning cleaning;
    private int epoch = 1;
    private int values;
    private CrashKind crashKind = CrashKind.PROCESS;

    /** The offset that the log is being truncated to; the greatest offset if it is not. */
    private long cutting = Long.MAX_VALUE;
    int cleanings;
    int crashes;

    /** The offset up to which a compaction may have changed anything. */
    long touchedUpTo;

    /** The offset up to which compaction relies on the log: it is replicated, and never truncated. */
    private long reliedUpTo;

    CompactionWorld(long seed) throws Exception {
        random = new SeededRandomness(seed).fork("compaction");
        disk = new SimulatedDisk(seed, random.oneIn(2) ? 64 : 4096);
        keys = 2 + random.nextInt(30);
        tableBytes = KeyOffsets.ENTRY_BYTES * (20L + random.nextInt(100));
        config = LogConfig.DEFAULT
                .with(new Rolling(400 + random.nextInt(3000), Long.MAX_VALUE, 0, 10 << 20,
                        random.nextInt(300)))
                .with(Retention.FOR_EVER)
                .with(new Compaction(true, random.oneIn(2) ? 0 : 0.3, 0, Long.MAX_VALUE,
                        DELETE_RETENTION_MS));
        open();
    }

    PartitionLog log() {
        return log;
    }

    private void open() throws Exception {
        FailingFaultHandler faults = new FailingFaultHandler();
        LogEnvironment owner = new LogEnvironment(disk, clock, random, faults, 3);
        store = LogStore.open(new LogStore.Setup(disk, clock, random, faults, _ -> owner, _ -> config, 1),
                List.of(Path.of("/data")), 1, "cluster");
        log = store.create(PARTITION, Uuid.fromString("AAAAAAAAAAAAAAAAAAAAAQ"));
    }

    // ---- steps

    /** Runs some steps; after a crash it checks the log and continues. */
    void run(int steps) throws Exception {
        for (int i = 0; i < steps; i++) {
            try {
                step();
            } catch (SimulatedCrash crash) {
                recover();
            }
        }
        disk.faults().heal();
        end();
        invariants.check();
    }

    void armCrash(int within, CrashKind kind) {
        crashKind = kind;
        disk.faults().crashInNext(1 + random.nextInt(within), kind);
    }

    private void step() throws Exception {
        int dice = random.nextInt(200);
        if (dice < 90)
            append();
        else if (dice < 100)
            endTransaction();
        else if (dice < 115)
            flush();
        else if (dice < 180)
            clean();
        else if (dice < 185)
            clock.advanceMs(random.nextInt(4_000));
        else if (dice < 188)
            end();
        else if (dice == 188)
            truncate();
        else if (dice == 189)
            log.beginEpoch(++epoch);
        else if (dice == 190)
            stopCleanly();
        else if (dice == 191)
            deleteRecords();
        else if (dice == 192)
            armCrash(60, random.oneIn(2) ? CrashKind.POWER : CrashKind.PROCESS);
        else if (dice < 195)
            invariants.check();
        else
            store.checkpoint();
    }

    void append() {
        long producer = random.oneIn(3) ? RecordBatch.NO_PRODUCER_ID : 1 + random.nextInt(4);
        boolean isTransactional = producer > 2;
        int count = 1 + random.nextInt(random.oneIn(3) ? 8 : 3);
        long base = model.endOffset();
        SimpleRecord[] records = new SimpleRecord[count];
        List<Entry> entries = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String key = "key " + random.nextInt(keys);
            String value = random.oneIn(5) ? null : "value " + ++values;
            long timestampMs = clock.wallMs() - random.nextInt(100);
            records[i] = new SimpleRecord(timestampMs, bytes(key),
                    value == null ? null : bytes(value));
            entries.add(new Entry(base + i, key, value, timestampMs, clock.wallMs()));
        }
        ByteBuffer bytes = Batches.keyed(CODECS.get(random.nextInt(CODECS.size())), producer,
                model.nextSequence(producer), isTransactional, records);
        append(bytes, AppendOrigin.CLIENT,
                new Batch(base, base + count, producer, isTransactional, false, epoch, entries));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private void endTransaction() {
        for (long producer = 3; producer <= 4; producer++) {
            if (!model.isInTransaction(producer) || random.oneIn(3))
                continue;
            boolean commits = random.oneIn(2);
            long base = model.endOffset();
            append(Batches.marker(producer, (short) 0, clock.wallMs(), commits), AppendOrigin.COORDINATOR,
                    new Batch(base, base + 1, producer, true, !commits, epoch, List.of()));
        }
    }

    private void append(ByteBuffer bytes, AppendOrigin origin, Batch batch) {
        model.add(batch);
        AppendOutcome outcome = log.append(bytes, epoch, origin);
        if (!(outcome instanceof Appended(long first, long last, long _)) || first != batch.baseOffset()
                || last != batch.endOffset() - 1)
            throw new AssertionError(batch + " was answered by " + outcome);
        log.write();
        if (random.oneIn(2))
            log.advanceHighWatermark(log.logEndOffset());
    }

    void flush() {
        log.flush();
        log.advanceHighWatermark(log.logEndOffset());
    }

    private void truncate() throws IOException {
        end();
        long end = random.oneIn(3) ? random.nextLong(log.logEndOffset() + 1)
                : Math.max(log.logStartOffset(), log.logEndOffset() - random.nextInt(10));
        end = Math.max(end, reliedUpTo);
        if (end >= log.logEndOffset())
            return;
        cutting = model.batchAt(end);
        store.directories().getFirst().truncate(Map.of(log, end));
        model.truncateTo(cutting);
        cutting = Long.MAX_VALUE;
        log.beginEpoch(++epoch);
    }

    private void deleteRecords() throws IOException {
        if (!random.oneIn(3))
            return;
        long from = log.logStartOffset();
        long to = log.lastStableOffset();
        if (to <= from)
            return;
        SegmentDeletion deletion = log.advanceLogStartOffset(from + random.nextLong((to - from) / 3 + 1));
        deletion.mark();
        deletion.remove();
    }

    private void stopCleanly() throws Exception {
        end();
        store.closeCleanly(1);
        open();
        invariants.check();
    }

    // ---- compaction

    /** Runs one step of a compaction. */
    void clean() throws IOException {
        LogCleaning at = cleaning;
        if (at == null) {
            DirtyPart part = log.dirtyPart();
            if (part == null)
                return;
            touchedUpTo = Math.max(touchedUpTo, part.endOffset());
            reliedUpTo = Math.max(reliedUpTo, Math.min(log.highWatermark(), log.recoveryPoint()));
            cleaning = new LogCleaning(log, part, tableBytes);
            store.checkpoint();
        } else if (at.stage() == LogCleaning.Stage.DONE) {
            end();
        } else {
            go(at);
        }
    }

    private static void go(LogCleaning at) throws IOException {
        if (at.stage().isOnShard())
            at.onShard();
        else
            at.onIo();
    }

    /** Ends the running compaction as soon as possible. */
    void end() throws IOException {
        LogCleaning at = cleaning;
        if (at == null)
            return;
        while (!at.stage().canStop()) go(at);
        at.close();
        at.end(null);
        cleaning = null;
        if (at.stage() != LogCleaning.Stage.DONE)
            return;
        cleanings++;
        invariants.eachKeyHasOneRecordBelow(at.cleanedUpTo());
        store.directories().getFirst().checkpoint();
    }

    private boolean isCleaning() {
        return cleaning != null;
    }

    /**
     * Compacts a log, and crashes in a disk operation of the compaction.
     *
     * @return false if the compaction had fewer operations
     */
    boolean crashWhileCompacting(int operation, CrashKind kind) throws Exception {
        for (int i = 0; i < 60; i++) {
            append();
            if (i % 10 == 0)
                endTransaction();
        }
        flush();
        flush();
        crashKind = kind;
        disk.faults().crashInNext(operation, kind);
        try {
            do
                clean();
            while (isCleaning());
            disk.faults().heal();
            return false;
        } catch (SimulatedCrash crash) {
            recover();
            return true;
        }
    }

    // ---- crashes

    void recover() throws Exception {
        crashes++;
        cleaning = null;
        boolean isPower = crashKind == CrashKind.POWER;
        long least = Math.min(cutting, isPower ? log.recoveryPoint() : log.logEndOffset());
        cutting = Long.MAX_VALUE;
        reopen(isPower);
        long end = log.logEndOffset();
        if (end < least)
            throw new AssertionError("it ends at " + end + ", and had " + least);
        if (model.batchAt(end) != end)
            throw new AssertionError("it ends at " + end + ", within a batch");
        model.truncateTo(end);
        log.beginEpoch(++epoch);
        log.advanceHighWatermark(end);
        invariants.check();
    }

    /** Some starts crash as well. */
    private void reopen(boolean isPower) throws Exception {
        disk.restart();
        if (random.oneIn(3))
            armCrash(20, isPower ? CrashKind.POWER : CrashKind.PROCESS);
        try {
            open();
        } catch (SimulatedCrash again) {
            disk.restart();
            open();
        }
        disk.faults().heal();
    }

    @Override
    public String toString() {
        return Objects.toString(cleaning == null ? null : cleaning.stage());
    }
}
