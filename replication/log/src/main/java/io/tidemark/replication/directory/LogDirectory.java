package io.tidemark.replication.directory;

import io.tidemark.common.disk.DirectoryWrites;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.IoAction;
import io.tidemark.common.port.Randomness;
import io.tidemark.replication.checkpoint.DurableDirectory;
import io.tidemark.replication.checkpoint.PrivateDirectory;
import io.tidemark.replication.journal.DirectoryWriter;
import io.tidemark.replication.journal.GenerationMarker;
import io.tidemark.replication.journal.JournalReplay;
import io.tidemark.replication.journal.TailDisk;
import io.tidemark.replication.log.LogTruncation;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.space.DiskSpace;
import io.tidemark.replication.space.Room;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One of a node's {@code log.dirs}: its lock, its {@code meta.properties}, its checkpoints and its logs. It fails as a
 * whole: when the disk fails under one log, all logs of the directory are offline until a restart, and the node's other
 * directories continue. Thread-safe; checkpoints are written under a lock that no shard ever takes.
 */
public final class LogDirectory implements AutoCloseable {
    public static final String LOCK_FILE = ".lock";

    private static final Logger LOG = LoggerFactory.getLogger(LogDirectory.class);

    private final Disk disk;
    private final Path path;
    private final MetaProperties metaProperties;

    /** Null if the directory could not be opened. */
    private final Disk.@Nullable Lock lock;
    private final PreviousRun previousRun;
    private final Map<TopicPartition, PartitionLog> logs = new ConcurrentHashMap<>();
    private final Map<TopicPartition, Path> unfinishedCopies = new ConcurrentHashMap<>();
    private final LostLogs lost;
    private final RecordLossFile lossFile;
    private final boolean listsItsLogs;
    private final ReentrantLock checkpointLock = new ReentrantLock();
    private final LogStartOffsetCheckpointer checkpointer = new LogStartOffsetCheckpointer(this);

    /** Written under the lock. */
    private final LogCheckpoints checkpoints;

    /** Written under the lock. */
    private final NewLogsFile newLogs;

    private final DiskSpace space;
    private final DelayedRemovals removals;
    private volatile DirectoryWrites writes = DirectoryWrites.UNLIMITED;
    /** Null in a program without shards, whose threads write for themselves. */
    private volatile @Nullable DirectoryWriter writer;
    private volatile @Nullable IOException failure;

    /** Whether the directory's lock is released, so that another process may use it. Guarded by the lock. */
    private boolean isClosed;

    private LogDirectory(Disk disk, Path path, MetaProperties metaProperties, Disk.@Nullable Lock lock,
            PreviousRun previousRun, Map<TopicPartition, Long> lostLogs, boolean listsItsLogs,
            RecordLosses losses) {
        this.disk = disk;
        this.path = path;
        this.metaProperties = metaProperties;
        this.lock = lock;
        this.previousRun = previousRun;
        this.lost = new LostLogs(disk, path, lostLogs);
        this.lossFile = new RecordLossFile(disk, path, losses);
        this.listsItsLogs = listsItsLogs;
        this.checkpoints = new LogCheckpoints(disk, path, logs);
        this.newLogs = new NewLogsFile(disk, path);
        this.space = new DiskSpace(disk, path);
        this.removals = new DelayedRemovals(disk, path);
    }

    /** Whether a registered broker has evidently used a directory. The directory need not exist. */
    public static boolean hasServed(Disk disk, Path path) throws IOException {
        return disk.exists(path.resolve(BrokerEpochMarker.FILE_NAME));
    }

    /** Whether a directory has logs of partitions other than the cluster's metadata. The directory need not exist. */
    public static boolean holdsLogs(Disk disk, Path path) throws IOException {
        if (!disk.exists(path))
            return false;
        for (Disk.Entry entry : disk.list(path)) {
            PartitionDirectoryName name = entry.isDirectory() ? PartitionDirectoryName.parse(entry.name())
                    : null;
            if (name != null && name.role() == PartitionDirectoryName.Role.LOG
                    && !name.topicPartition().topic().equals(LogDirectoryLoader.METADATA_TOPIC))
                return true;
        }
        return false;
    }

    /**
     * Locks a directory; creates and formats it if it is new. Until {@link #close} it counts as not cleanly shut down.
     *
     * @param identity the required cluster and node; a new directory is formatted with it, including its directory id
     * @param losses those of the node; gets the ones that the directory has stored
     * @throws LogDirectoryRefusedException if the directory belongs to another node or cluster, is in use, or its
     *     {@code meta.properties} is damaged
     */
    static LogDirectory open(Disk disk, Path path, MetaProperties identity, RecordLosses losses)
            throws IOException, LogDirectoryRefusedException {
        if (!disk.exists(path.resolve(MetaProperties.FILE_NAME)))
            DurableDirectory.create(disk, path);
        PrivateDirectory.protect(disk, path);
        Disk.Lock lock = disk.tryLock(path.resolve(LOCK_FILE));
        if (lock == null) {
            throw new LogDirectoryRefusedException("The log directory " + path
                    + " is in use by another process; stop that one, or give this node a directory of its own.");
        }
        try {
            MetaProperties found = MetaProperties.identify(disk, path, identity);
            LogDirectory opened = new LogDirectory(disk, path, found, lock, PreviousRun.take(disk, path),
                    OffsetCheckpoint.readOrEmpty(disk, path.resolve(LostLogs.FILE_NAME)),
                    hasServed(disk, path) && disk.exists(path.resolve(OffsetCheckpoint.HIGH_WATERMARKS)),
                    losses);
            if (disk instanceof TailDisk tails)
                opened.writeThrough(tails.writerOf(path));
            opened.lossFile.read();
            opened.checkpoints.findFiles();
            opened.previousRun.addCreated(opened.newLogs.read());
            return opened;
        } catch (IOException | LogDirectoryRefusedException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** Returns an offline directory in the place of one that could not be opened. Nothing is written to it. */
    static LogDirectory unopened(Disk disk, Path path, MetaProperties presumed, IOException cause,
            RecordLosses losses) {
        LogDirectory directory = new LogDirectory(disk, path, presumed, null,
                new PreviousRun(disk, path, null, CleanShutdownMarker.NO_EPOCH), Map.of(), false, losses);
        directory.fail(cause);
        return directory;
    }

    public Path path() {
        return path;
    }

    /** The directory that a partition's log has here. */
    Path pathOf(TopicPartition partition) {
        return path.resolve(PartitionDirectoryName.ofLog(partition).toString());
    }

    /** The free space of its disk. */
    public DiskSpace space() {
        return space;
    }

    /** The logs of deleted topics whose files are still to be removed. */
    public DelayedRemovals removals() {
        return removals;
    }

    /** How its disk keeps up with the writers. */
    public DirectoryWrites writes() {
        return writes;
    }

    /** Sets the state of the writes to its disk, before any replica uses the directory. */
    public void paceBy(DirectoryWrites paced) {
        writes = paced;
        paced.onFailure(this::fail);
    }

    private void writeThrough(DirectoryWriter own) {
        writer = own;
        writes = own;
        own.begin(new DirectoryWriter.Owner() {
            @Override
            public boolean hasDiskSpace() {
                return space.room() == Room.FOR_ALL;
            }

            @Override
            public void markJournal(boolean isInUse) throws IOException {
                JournalMark.set(disk, path, isInUse);
            }

            @Override
            public void failed(IOException cause) {
                fail(cause);
            }
        });
    }

    /** The writer of its logs, if shards append to them. */
    public @Nullable DirectoryWriter writer() {
        return writer;
    }

    /**
     * Writes the records that only the journal has into their segments, before any log is opened. Blocks.
     *
     * @param found the logs in the directory, each of which may have had records in a part of the journal that is lost
     */
    void replayJournal(List<TopicPartition> found) throws IOException {
        new JournalReplay(disk, path).run(JournalMark.isSet(disk, path), () -> {
            for (TopicPartition each : found) {
                if (GenerationMarker.isAnySet(disk, pathOf(each)))
                    lost.addShortened(each, LostLogs.UNKNOWN_END);
            }
            checkpointLostLogs();
        });
        if (JournalMark.isSet(disk, path))
            JournalMark.set(disk, path, false);
    }

    public MetaProperties metaProperties() {
        return metaProperties;
    }

    /** Whether the last shutdown was clean, so that no log needed recovery. */
    public boolean wasCleanlyStopped() {
        return previousRun.wasClean();
    }

    /**
     * The broker epoch of the previous process if none of its writes are lost, otherwise -1 (KIP-966): it shut down
     * cleanly, or it crashed while the machine kept running.
     */
    public long previousBrokerEpoch() {
        return previousRun.brokerEpoch();
    }

    PreviousRun previousRun() {
        return previousRun;
    }

    /** Records the current broker epoch, in case the process crashes. Blocks. */
    void recordBrokerEpoch(long brokerEpoch) throws IOException {
        BrokerEpochMarker.writeForBroker(disk, path, brokerEpoch);
    }

    /**
     * Deletes the recorded broker epoch, because the disk may have lost writes: a crash of the process then counts as a
     * power failure. Blocks.
     */
    void deleteBrokerEpoch() throws IOException {
        if (lock != null)
            BrokerEpochMarker.delete(disk, path);
    }

    /** The error that has taken the directory offline, or null if it is online. */
    public @Nullable IOException failure() {
        return failure;
    }

    /** The number of logs in the directory. */
    public int logCount() {
        return logs.size();
    }

    Map<TopicPartition, PartitionLog> logs() {
        return Collections.unmodifiableMap(logs);
    }

    /** Adds a log to those that the checkpoints list. */
    void register(TopicPartition partition, PartitionLog log) {
        logs.put(partition, log);
    }

    /** Leaves a log out of the checkpoints from now on. Does not block. */
    void unregister(TopicPartition partition) {
        logs.remove(partition);
    }

    /** The empty directories of log moves that an earlier process has not finished. */
    Map<TopicPartition, Path> unfinishedCopies() {
        return unfinishedCopies;
    }

    /** The logs that lack records which they had when the directory was last used. */
    LostLogs lost() {
        return lost;
    }

    /** The records that the replicas in all directories of the node have lost. */
    public RecordLosses losses() {
        return lossFile.losses();
    }

    /**
     * Whether a registered broker has used the directory, and its checkpoints were there at the start. Otherwise it is
     * new, was replaced or was emptied, and does not show which logs it had.
     */
    boolean listsItsLogs() {
        return listsItsLogs;
    }

    /** Adds logs that were just created, and records on disk that they exist. Blocks. */
    void addNewLogs(Map<TopicPartition, PartitionLog> created) throws IOException {
        logs.putAll(created);
        write(() -> newLogs.add(created.keySet()));
    }

    /**
     * Removes a log that is being deleted, and its checkpointed offsets: a later log of the same partition is another.
     */
    void removeLog(TopicPartition partition) throws IOException {
        removeLogs(List.of(partition));
    }

    /** As {@link #removeLog}, with one write of the checkpoints. */
    void removeLogs(List<TopicPartition> partitions) throws IOException {
        for (TopicPartition each : partitions) {
            logs.remove(each);
            previousRun.remove(each);
            lost.remove(each);
            losses().removePending(each);
        }
        checkpoint();
    }

    /**
     * Renames the directory of a log that {@link #removeLog} has removed. If that fails, this log directory goes
     * offline: a later log of the same partition would find the old records here.
     */
    LogRemoval beginRemoval(TopicPartition partition, PartitionLog log, Randomness randomness)
            throws IOException {
        try {
            return LogRemoval.mark(disk, log.directory(), partition, randomness);
        } catch (IOException e) {
            fail(e);
            throw e;
        }
    }

    /** As {@link #beginRemoval}, for files that stay until a time. */
    void delayRemoval(TopicPartition partition, PartitionLog log, long dueMs, Randomness randomness)
            throws IOException {
        try {
            removals.mark(log.directory(), partition, dueMs, randomness);
            disk.syncDirectory(path);
        } catch (IOException e) {
            fail(e);
            throw e;
        }
    }

    /** Returns the listener for the directory's logs: a failure of one takes all of them offline. */
    SegmentFiles.FailureListener failureListener() {
        return new SegmentFiles.FailureListener() {
            @Override
            public void failed(Path partition, IOException cause) {
                fail(cause);
            }

            @Override
            public @Nullable IOException failure() {
                return failure;
            }
        };
    }

    /** Takes the directory offline: nothing more is written to any of its logs. */
    void fail(IOException cause) {
        if (failure != null)
            return;
        failure = cause;
        DirectoryWriter own = writer;
        if (own != null)
            own.fail(cause);
        LOG.error("The log directory {} is offline until the next start: {}", path, cause.toString());
    }

    /** Whether {@link #checkpoint} has nothing to write. Does not block. */
    boolean isCheckpointed() {
        return failure != null || (checkpoints.areCurrent() && lost.isWritten() && lossFile.isWritten());
    }

    /**
     * Writes the log start offsets, recovery points, high watermarks and compacted offsets that have changed. Blocks.
     */
    public void checkpoint() throws IOException {
        write(this::writeCheckpoints);
    }

    private void writeCheckpoints() throws IOException {
        lost.write(); // first, since the old checkpoints are the only other evidence of a loss
        lossFile.write();
        checkpoints.write();
        newLogs.clear();
    }

    /** As {@link #checkpoint}, but does nothing if the disk is full. Blocks. */
    void checkpointIfRoom() throws IOException {
        writeIfRoom(this::writeCheckpoints);
    }

    /** As {@link #checkpoint}, for the lost logs only. Blocks. */
    void checkpointLostLogs() throws IOException {
        write(lost::write);
    }

    /** As {@link #checkpointIfRoom}, for the {@link #losses} only. A failure takes the directory offline. Blocks. */
    public void checkpointLosses() {
        losses().beginWrite();
        try {
            writeIfRoom(lossFile::write);
        } catch (IOException e) {
            LOG.error("Failed to write the list of lost records in {}: {}", path, e.toString());
        }
    }

    /** As {@link #checkpointIfRoom}, for the log start offsets only. Blocks. */
    void checkpointLogStarts() throws IOException {
        writeIfRoom(checkpoints::writeLogStarts);
    }

    /** Syncs log start offsets to disk on request. */
    public LogStartOffsetCheckpointer checkpointer() {
        return checkpointer;
    }

    /** For writes that are tried again. A checkpoint is replaced atomically, so a lack of space damages nothing. */
    private void writeIfRoom(IoAction action) throws IOException {
        write(() -> {
            try {
                action.run();
            } catch (IOException e) {
                if (!Disk.lackedSpace(e))
                    throw e;
                LOG.debug("Postponed the checkpoints in {}: {}", path, e.toString());
            }
        });
    }

    private void write(IoAction action) throws IOException {
        if (failure != null)
            return;
        checkpointLock.lock();
        try {
            if (!isClosed)
                action.run();
        } catch (IOException e) {
            fail(e);
            throw e;
        } finally {
            checkpointLock.unlock();
        }
    }

    /**
     * Truncates logs to the given offsets, each as {@link LogTruncation#truncateTo}. Writes the checkpoints first: if
     * the recovery point were above the new end after a crash, torn bytes would count as flushed, and if the log start
     * offset were above it, new records would be hidden. Blocks; meanwhile the logs' owners must not use them, and no
     * flush of them may run.
     */
    public void truncate(Map<PartitionLog, Long> ends) throws IOException {
        boolean hasChanged = false;
        for (Map.Entry<PartitionLog, Long> end : ends.entrySet())
            hasChanged |= new LogTruncation(end.getKey()).prepareTruncation(end.getValue());
        if (hasChanged)
            checkpoint();
        ends.forEach((log, end) -> new LogTruncation(log).truncateTo(end));
    }

    /**
     * Removes all records of a log, which then begins at {@code offset}; otherwise as {@link #truncate}.
     *
     * @param producers the snapshot of the producers' states at that offset; null if there are none
     */
    public void truncateFullyAndStartAt(PartitionLog log, long offset, @Nullable ByteBuffer producers)
            throws IOException {
        LogTruncation truncation = new LogTruncation(log);
        truncation.prepareFullTruncation(offset);
        checkpoint();
        truncation.truncateFullyAndStartAt(offset, producers);
    }

    /**
     * Releases a directory whose logs are closed, and marks it as cleanly shut down with {@code brokerEpoch}, unless it
     * is offline.
     *
     * @param closed the content of {@link ClosedLogsFile}; null if the logs' own files are complete
     */
    void closeCleanly(long brokerEpoch, @Nullable List<ByteBuffer> closed) throws IOException {
        DirectoryWriter own = writer;
        if (failure == null && own != null)
            own.closeCleanly();
        if (failure == null) {
            checkpoint();
            if (closed == null)
                new CleanShutdownMarker(brokerEpoch).write(disk, path);
            else
                ClosedLogsFile.write(disk, path, brokerEpoch, closed);
        }
        close();
    }

    /** Releases the directory's lock without marking it as cleanly shut down. */
    @Override
    public void close() throws IOException {
        checkpointLock.lock();
        try {
            isClosed = true;
            try (lock) {
                DirectoryWriter own = writer;
                if (own != null)
                    own.close();
            }
        } finally {
            checkpointLock.unlock();
        }
    }
}
