package io.tidemark.deploy.log;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.system.HaltingFaultHandler;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.controller.storage.SegmentLogStorage;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.directory.LogDirectoryRefusedException;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.directory.MetaProperties;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.record.AppendOutcome;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.jspecify.annotations.Nullable;

/**
 * One partition's log, opened as on a node and written by this process as its leader. Owned by one thread, which also
 * does the flushes, since it has no other work.
 */
final class AppendSession implements AutoCloseable {
    /** A batch is full when its records have this many bytes, even with fewer records than requested. */
    private static final int BATCH_BYTES = 512 << 10;

    private static final int NODE_ID = 0;
    private static final int MAX_OPEN_SEGMENTS = 64;
    private static final long NO_BROKER_EPOCH = -1;

    private final LogStore store;
    private final PartitionLog log;
    private final Compression compression;
    private final Clock clock = SystemClock.INSTANCE;
    private @Nullable MemoryRecordsBuilder batch;
    private int batchBytes;

    private AppendSession(LogStore store, PartitionLog log, Compression compression) {
        this.store = store;
        this.log = log;
        this.compression = compression;
    }

    /** Locks a directory and opens its logs; creates the partition if it does not exist. */
    static AppendSession open(Path directory, TopicPartition partition, LogConfig config, String codec)
            throws CommandException, IOException {
        SystemRandomness randomness = SystemRandomness.INSTANCE;
        LogEnvironment owner = new LogEnvironment(OsDisk.INSTANCE, SystemClock.INSTANCE, randomness,
                new HaltingFaultHandler(), MAX_OPEN_SEGMENTS);
        LogStore.Setup setup = new LogStore.Setup(OsDisk.INSTANCE, SystemClock.INSTANCE, randomness,
                new HaltingFaultHandler(), _ -> owner, _ -> config, 1);
        try {
            MetaProperties found = MetaProperties.read(OsDisk.INSTANCE, directory);
            int nodeId = found == null ? NODE_ID : found.nodeId();
            String clusterId = found == null ? newId(randomness).toString() : found.clusterId();
            LogStore store = LogStore.open(setup, List.of(directory), nodeId, clusterId);
            PartitionLog existing = store.log(partition);
            PartitionLog log = existing != null ? existing : store.create(partition, newId(randomness));
            return new AppendSession(store, log, Compression.of(CompressionType.forName(codec)).build());
        } catch (LogDirectoryRefusedException | CorruptStateFileException | LogOfflineException e) {
            throw new CommandException(String.valueOf(e.getMessage()));
        }
    }

    /** Whether a node has evidently used a directory. */
    static boolean belongsToNode(Path directory) throws CommandException, IOException {
        try {
            MetaProperties found = MetaProperties.read(OsDisk.INSTANCE, directory);
            return (found != null && found.nodeId() != NODE_ID)
                    || LogDirectory.hasServed(OsDisk.INSTANCE, directory)
                    || Files.exists(directory.resolve(SegmentLogStorage.DIRECTORY_NAME));
        } catch (CorruptStateFileException e) {
            throw new CommandException(String.valueOf(e.getMessage()));
        }
    }

    private static Uuid newId(Randomness randomness) {
        return new Uuid(randomness.nextLong(), randomness.nextLong());
    }

    /** The offset after the last record. */
    long logEndOffset() {
        return log.logEndOffset();
    }

    /** The number of records in the open batch. */
    int waiting() {
        return batch == null ? 0 : batch.numRecords();
    }

    /** Whether the open batch has enough bytes. */
    boolean isBatchFull() {
        return batchBytes >= BATCH_BYTES;
    }

    /** Adds a record to the open batch. */
    void add(byte @Nullable [] key, byte[] value) {
        MemoryRecordsBuilder open = batch;
        if (open == null) {
            open = MemoryRecords.builder(ByteBuffer.allocate(BATCH_BYTES), compression,
                    TimestampType.CREATE_TIME, 0);
            batch = open;
        }
        open.append(clock.wallMs(), key, value);
        batchBytes += value.length + (key == null ? 0 : key.length);
    }

    /** Appends the open batch and writes it; with {@code flush.messages=1} it is on disk on return. */
    void appendBatch() throws CommandException {
        MemoryRecordsBuilder open = batch;
        if (open == null)
            return;
        batch = null;
        batchBytes = 0;
        try {
            AppendOutcome outcome = log.append(open.build().buffer(), Math.max(0, log.latestEpoch()),
                    AppendOrigin.CLIENT);
            if (outcome instanceof AppendOutcome.Refused refused)
                throw new CommandException(
                        "The log refused a batch (" + refused.error() + "): " + refused.message());
            log.write();
            if (log.flushing().dueInMs() == 0)
                log.flush();
            log.advanceHighWatermark(log.logEndOffset());
        } catch (LogOfflineException e) {
            throw new CommandException(String.valueOf(e.getMessage()));
        }
    }

    /** Shuts the log down cleanly. */
    void stop() {
        store.closeCleanly(NO_BROKER_EPOCH);
    }

    /** Releases the log; without {@link #stop} its state is as after a crash. */
    @Override
    public void close() {
        store.close();
    }
}
