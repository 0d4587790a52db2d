package io.tidemark.replication.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.compaction.LogCleaning;
import io.tidemark.replication.directory.LogDirectoryRefusedException;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.log.LogConfig.Compaction;
import io.tidemark.replication.log.LogConfig.Retention;
import io.tidemark.replication.log.LogConfig.Rolling;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.record.AppendOutcome.Appended;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/** A log on a simulated disk, to which a test writes keys, and which it compacts. */
public final class CompactedLog {
    static final long DELETE_RETENTION_MS = 1_000;
    static final LogConfig CONFIG = LogConfig.DEFAULT
            .with(new Rolling(2_000, Long.MAX_VALUE, 0, 10 << 20, 200))
            .with(Retention.FOR_EVER).with(new Compaction(true, 0, 0, Long.MAX_VALUE, DELETE_RETENTION_MS));

    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final long TABLE_BYTES = 1 << 20;

    final SimulatedClock clock = new SimulatedClock();
    final SimulatedDisk disk = new SimulatedDisk(1).withClock(clock);
    LogStore store;
    PartitionLog log;

    CompactedLog(LogConfig config) throws LogDirectoryRefusedException {
        store = open(config);
        log = store.create(PARTITION, new Uuid(1, 2));
    }

    CompactedLog() throws LogDirectoryRefusedException {
        this(CONFIG);
    }

    private LogStore open(LogConfig config) throws LogDirectoryRefusedException {
        FailingFaultHandler faults = new FailingFaultHandler();
        SeededRandomness random = new SeededRandomness(1);
        LogEnvironment owner = new LogEnvironment(disk, clock, random, faults, 4);
        return LogStore.open(new LogStore.Setup(disk, clock, random, faults, _ -> owner, _ -> config, 1),
                List.of(Path.of("/data")), 1, "cluster");
    }

    /** Kills the process and starts it again. */
    void restart() throws LogDirectoryRefusedException {
        restart(log.config());
    }

    /** @param config the one with which the log is recovered; a broker does not know its topics' yet */
    void restart(LogConfig config) throws LogDirectoryRefusedException {
        disk.processCrash();
        disk.restart();
        store = open(config);
        log = store.create(PARTITION, new Uuid(1, 2));
    }

    /** Writes {@code KEY=VALUE}, or {@code KEY} for a tombstone, all in one batch. */
    CompactedLog put(String... entries) {
        return put(Compression.NONE, RecordBatch.NO_PRODUCER_ID, 0, entries);
    }

    CompactedLog put(Compression compression, long producerId, int sequence, String... entries) {
        return append(Batches.keyed(compression, producerId, sequence, false, records(entries)),
                AppendOrigin.CLIENT);
    }

    SimpleRecord[] records(String... entries) {
        SimpleRecord[] records = new SimpleRecord[entries.length];
        for (int i = 0; i < entries.length; i++) {
            String[] parts = entries[i].split("=", -1);
            records[i] = new SimpleRecord(clock.wallMs(), bytes(parts[0]),
                    parts.length == 1 ? null : bytes(parts[1]));
        }
        return records;
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    CompactedLog append(ByteBuffer batch, AppendOrigin origin) {
        assertThat(log.append(batch, Math.max(0, log.latestEpoch()), origin)).isInstanceOf(Appended.class);
        log.write();
        return this;
    }

    /** Appends batches without records, as from a leader with a compacted log; returns the offset after them. */
    int emptied(int firstOffset, int count) {
        int next = firstOffset;
        ByteBuffer batches = ByteBuffer.allocateDirect(10_000 * RecordBatch.HEADER_BYTES);
        while (next < firstOffset + count) {
            batches.clear();
            for (int i = 0; i < 10_000; i++, next++)
                DefaultRecordBatch.writeEmptyHeader(batches, RecordBatch.MAGIC, RecordBatch.NO_PRODUCER_ID,
                        (short) -1, RecordBatch.NO_SEQUENCE, next, next, 0, TimestampType.CREATE_TIME, 1,
                        false,
                        false);
            assertThat(log.appendAsFollower(batches.flip())).isInstanceOf(Appended.class);
            log.write();
        }
        return next;
    }

    /** Appends a batch of one record at an offset, as from a leader. */
    CompactedLog replicate(long offset, String entry) {
        ByteBuffer batch = Batches.keyed(Compression.NONE, RecordBatch.NO_PRODUCER_ID, 0, false,
                records(entry));
        batch.putLong(batch.position(), offset);
        assertThat(log.appendAsFollower(batch)).isInstanceOf(Appended.class);
        log.write();
        return this;
    }

    /** Rolls the active segment by large records, then flushes and replicates everything. */
    CompactedLog roll() {
        put("filler=" + "x".repeat(1_800));
        put("filler=" + "x".repeat(1_800));
        log.flush();
        log.advanceHighWatermark(log.logEndOffset());
        return this;
    }

    /** Compacts the log once, if there is anything to compact. */
    CompactedLog compact() throws IOException {
        DirtyPart part = log.dirtyPart();
        if (part != null)
            finish(new LogCleaning(log, part, TABLE_BYTES));
        return this;
    }

    public static void step(LogCleaning cleaning) throws IOException {
        if (cleaning.stage().isOnShard())
            cleaning.onShard();
        else
            cleaning.onIo();
    }

    void finish(LogCleaning cleaning) throws IOException {
        while (cleaning.stage() != LogCleaning.Stage.DONE) step(cleaning);
        cleaning.close();
        cleaning.end(null);
        store.checkpoint();
    }

    /** Returns all records as {@code OFFSET:KEY=VALUE}, without the fillers. */
    List<String> records() throws IOException {
        List<String> found = new ArrayList<>();
        new ReadCommittedConsumer(log, 700, false).read(log.logEndOffset()).seen.forEach((offset, record) -> {
            if (!record.key().equals("filler"))
                found.add(offset + ":" + entry(record.key(), record.value()));
        });
        return found;
    }

    private static String entry(String key, @Nullable String value) {
        return value == null ? key : key + "=" + value;
    }

    List<MutableRecordBatch> batches() throws IOException {
        return TestLogDirectory.batches(log);
    }
}
