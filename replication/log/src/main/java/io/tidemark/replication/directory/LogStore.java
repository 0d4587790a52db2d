package io.tidemark.replication.directory;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.task.StopRequest;
import io.tidemark.replication.directory.DuplicateLogs.DuplicateLog;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.log.segment.LogEnvironment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * All logs of a node, in all of its {@code log.dirs}: opens them at the start, creates, moves and deletes them, and
 * closes them at the shutdown. A directory that fails does not affect the others. Thread-safe; blocks unless a method
 * says otherwise.
 */
public final class LogStore implements AutoCloseable {
    /**
     * What a store needs.
     *
     * @param owners returns the environment of the thread that will own a partition's log
     * @param configs returns the configuration of a partition's log
     * @param recoveryThreads {@code num.recovery.threads.per.data.dir}
     * @param logsSyncedAtOnce the number of logs in a directory from which on a shutdown syncs its file system as a
     *     whole; and the number of deletions from which on they share a write of the checkpoints
     * @param stop aborts the recovery of logs after a crash
     */
    public record Setup(Disk disk, Clock clock, Randomness randomness, FaultHandler faultHandler,
            Function<TopicPartition, LogEnvironment> owners, Function<TopicPartition, LogConfig> configs,
            int recoveryThreads, int logsSyncedAtOnce, StopRequest stop) {
        /**
         * Fewer logs are closed as fast one by one, without waiting for what other processes have written. With 5,000
         * partitions, one sync for all saves a third of a restart's time.
         */
        private static final int LOGS_SYNCED_AT_ONCE = 200;

        /** Creates the setup of a node. */
        public Setup(Disk disk, Clock clock, Randomness randomness, FaultHandler faultHandler,
                Function<TopicPartition, LogEnvironment> owners, Function<TopicPartition, LogConfig> configs,
                int recoveryThreads, StopRequest stop) {
            this(disk, clock, randomness, faultHandler, owners, configs, recoveryThreads,
                    LOGS_SYNCED_AT_ONCE, stop);
        }

        /** Creates the setup of a command, which cannot be aborted. */
        public Setup(Disk disk, Clock clock, Randomness randomness, FaultHandler faultHandler,
                Function<TopicPartition, LogEnvironment> owners, Function<TopicPartition, LogConfig> configs,
                int recoveryThreads) {
            this(disk, clock, randomness, faultHandler, owners, configs, recoveryThreads, new StopRequest());
        }
    }

    private final Setup setup;
    private final LogDirectories directories;
    private final Map<TopicPartition, PartitionLog> logs = new ConcurrentHashMap<>();

    /** Has all partitions of {@link #logs}, and those whose directory failed before their log was opened. */
    private final Map<TopicPartition, LogDirectory> directoryOf = new ConcurrentHashMap<>();

    /** For a log that was not opened, the first topic that has asked for it, since its own id cannot be read. */
    private final Map<TopicPartition, Uuid> presumedTopics = new ConcurrentHashMap<>();
    private final Set<TopicPartition> preparedDeletions = ConcurrentHashMap.newKeySet();
    private final LogMoves moves;
    private final KeptLogs kept;
    private final LongAdder moveCount = new LongAdder();

    private LogStore(Setup setup) {
        this.setup = setup;
        this.directories = new LogDirectories(setup);
        this.moves = new LogMoves(this, setup);
        this.kept = new KeptLogs(this, setup);
    }

    /**
     * Opens directories and the logs in them.
     *
     * @param paths at least one directory
     * @throws LogDirectoryRefusedException if one of them may not be used, or if none works, with the errors suppressed
     * @throws CancellationException if the node is stopped during a recovery, which the next start repeats
     */
    public static LogStore open(Setup setup, List<Path> paths, int nodeId, String clusterId)
            throws LogDirectoryRefusedException {
        LogStore store = new LogStore(setup);
        try {
            store.directories.open(paths, nodeId, clusterId);
            store.openLogs();
            return store;
        } catch (LogDirectoryRefusedException | RuntimeException e) {
            store.close();
            throw e;
        }
    }

    private void openLogs() {
        List<LogDirectoryLoader> loaders = directories.all().stream().filter(each -> each.failure() == null)
                .map(each -> new LogDirectoryLoader(setup, each)).toList();
        loaders.forEach(LogDirectoryLoader::run);
        LossDetection.checkAll(directories.all());
        for (LogDirectory directory : directories.all()) {
            // Checkpointed offsets above a recovered log's end must not be applied to the records that are appended next.
            if (!directory.wasCleanlyStopped() || !directory.lost().partitions().isEmpty())
                LogDirectories.checkpoint(directory);
            directory.logs()
                    .forEach((partition, log) -> addFound(new DuplicateLog(partition, log, directory)));
        }
        loaders.forEach(LogDirectoryLoader::setAsideTornLogs);
        loaders.forEach(each -> each.addKeptTo(kept));
        Set<TopicPartition> lost = lostLogs();
        loaders.forEach(each -> each.resolveUnfinishedCopies(
                partition -> logs.containsKey(partition) && !lost.contains(partition)));
        loaders.forEach(each -> each.offlinePartitions()
                .forEach(partition -> directoryOf.putIfAbsent(partition, each.directory())));
    }

    private void addFound(DuplicateLog found) {
        TopicPartition partition = found.partition();
        PartitionLog first = logs.putIfAbsent(partition, found.log());
        if (first == null) {
            directoryOf.put(partition, found.directory());
            return;
        }
        DuplicateLog used = new DuplicateLogs(setup.disk(), setup.randomness()).resolve(
                new DuplicateLog(partition, first, Objects.requireNonNull(directoryOf.get(partition))), found,
                areAllDirectoriesOnline());
        moved(partition, used.log(), used.directory());
    }

    // ---- lost logs

    /**
     * The partitions that lack records which they had here, beyond what a power failure explains: this replica must not
     * be relied on. Kept over restarts until {@link #acknowledgeLostLog}. Does not block.
     */
    public Set<TopicPartition> lostLogs() {
        Set<TopicPartition> lost = new HashSet<>();
        for (LogDirectory directory : directories.all()) lost.addAll(directory.lost().partitions());
        return lost;
    }

    /** Whether there are any {@link #lostLogs}. Does not block. */
    public boolean hasLostLogs() {
        return directories.all().stream().anyMatch(each -> !each.lost().partitions().isEmpty());
    }

    /** Whether one of the {@link #lostLogs} lacks only its end, after a crash. Does not block. */
    public boolean isShortened(TopicPartition partition) {
        return directories.all().stream().map(each -> each.lost().losses().get(partition))
                .filter(Objects::nonNull).allMatch(LostLogs.Loss::isShortened);
    }

    /** Whether the directories show that the previous process has lost no write, as it may by a power failure. */
    public boolean hasAllWrites() {
        return directories().stream().allMatch(each -> each.previousBrokerEpoch() >= 0);
    }

    /** Whether a partition without a log is sure to be among the {@link #lostLogs} if it had one. Does not block. */
    public boolean listsItsLogs() {
        return areAllDirectoriesOnline()
                && directories.all().stream().allMatch(LogDirectory::listsItsLogs);
    }

    /**
     * Keeps a partition that should have a log offline if it may be in a failed directory: it is neither created nor
     * lost then. Does not block.
     *
     * @return false if all directories are online, or a log of that name is open
     */
    public boolean presumeOffline(TopicIdPartition id) {
        LogDirectory suspect = directories.suspect();
        if (suspect == null || logs.containsKey(id.topicPartition()))
            return false;
        presumedTopics.put(id.topicPartition(), id.topicId());
        directoryOf.putIfAbsent(id.topicPartition(), suspect);
        moveCount.increment();
        return true;
    }

    /** Adds a partition without a log to the lost ones, since the metadata shows that it had one. Does not block. */
    public void addLostLog(TopicPartition partition) {
        for (LogDirectory each : directories.all())
            each.lost().addMissing(partition, LostLogs.UNKNOWN_END);
    }

    /** Removes a partition from the lost ones, after its loss has been reported. Does not block. */
    public void acknowledgeLostLog(TopicPartition partition) {
        for (LogDirectory directory : directories.all()) directory.lost().remove(partition);
    }

    /** The records that the replicas have lost, for the status of the node. Does not block. */
    public RecordLosses losses() {
        return directories.losses();
    }

    // ---- deleted topics

    /** The logs of deleted topics that can be undeleted. */
    public KeptLogs kept() {
        return kept;
    }

    /** Frees the name of a log that is being kept. */
    void forget(TopicPartition partition) {
        moves.deleteUnfinished(partition);
        logs.remove(partition);
        directoryOf.remove(partition);
    }

    // ---- moves between directories

    /** The moves of logs between the directories. */
    public LogMoves moves() {
        return moves;
    }

    /** Replaces the log of a partition after a move. */
    void moved(TopicPartition partition, PartitionLog log, LogDirectory directory) {
        directoryOf.put(partition, directory);
        logs.put(partition, log);
        moveCount.increment();
    }

    /** The number of times that a result of {@link #directoryOf} has changed since the start. */
    public long moveCount() {
        return moveCount.sum();
    }

    /** Whether all directories of the node are online. */
    boolean areAllDirectoriesOnline() {
        return directories.areAllOnline();
    }

    // ---- directories and logs

    /** All directories, including those that have failed or could not be opened. */
    public List<LogDirectory> directories() {
        return List.copyOf(directories.all());
    }

    /** Sets the directories that get new logs only if no other one is online. Does not block. */
    public void cordon(Set<Path> paths) {
        directories.cordon(paths);
    }

    public boolean isCordoned(Path directory) {
        return directories.isCordoned(directory);
    }

    /** The log of a partition, or null if there is none or it was not opened. */
    public @Nullable PartitionLog log(TopicPartition partition) {
        return logs.get(partition);
    }

    /** The partitions that have a log, also one that a failed directory has kept from being opened. */
    public List<TopicPartition> partitions() {
        return List.copyOf(directoryOf.keySet());
    }

    /** The directory of a partition's log, or null if there is none. */
    public @Nullable LogDirectory directoryOf(TopicPartition partition) {
        return directoryOf.get(partition);
    }

    /**
     * Creates an empty log in the online directory with the fewest logs, or returns the existing one. An existing
     * log of another topic with the same name is kept as a stray; nobody may own it any more. A power failure may take
     * a new log until its {@link PartitionLog#creation} is synced.
     *
     * @throws LogOfflineException if no directory is online, or the partition's log is in one that is not
     */
    public PartitionLog create(TopicPartition partition, Uuid topicId) {
        return create(partition, topicId, null);
    }

    /**
     * As {@link #create(TopicPartition, Uuid)}, with a preferred directory.
     *
     * @param preferred the directory for the log, if it is online
     */
    public PartitionLog create(TopicPartition partition, Uuid topicId, @Nullable LogDirectory preferred) {
        PartitionLog existing = existing(partition, topicId);
        if (existing != null) {
            // A log that was opened at the start got its owner before the partition was placed.
            LogEnvironment owner = setup.owners().apply(partition);
            if (!existing.owner().equals(owner))
                existing.transferTo(owner);
            return existing;
        }
        refuseIfUnopened(partition, topicId);
        while (true) {
            LogDirectory directory = directories.reserve(preferred);
            try {
                return createIn(directory, partition, topicId);
            } catch (IOException e) {
                directory.fail(e); // so the next attempt takes another one
            } finally {
                directories.release(directory);
            }
        }
    }

    /** An empty log in another directory would hide the records of one that could not be opened. */
    private void refuseIfUnopened(TopicPartition partition, Uuid topicId) {
        LogDirectory directory = directoryOf.get(partition);
        IOException failure = directory == null ? null : directory.failure();
        if (directory != null && failure != null
                && presumedTopics.computeIfAbsent(partition, _ -> topicId).equals(topicId))
            throw new LogOfflineException(directory.pathOf(partition), failure);
    }

    private PartitionLog createIn(LogDirectory directory, TopicPartition partition, Uuid topicId)
            throws IOException {
        directory.checkpointLostLogs(); // the new log hides that the earlier one is missing
        PartitionLog log = new LogDirectoryLoader(setup, directory).create(partition, topicId);
        log.assignTopicId(topicId);
        addNew(directory, Map.of(partition, log));
        return log;
    }

    /** Returns the environment of the thread that owns a partition now. Does not block. */
    public LogEnvironment ownerOf(TopicPartition partition) {
        return setup.owners().apply(partition);
    }

    /** The number of deletions from which on {@link #prepareDeletions} pays. Does not block. */
    public int minBulkSize() {
        return setup.logsSyncedAtOnce();
    }

    void addNew(LogDirectory directory, Map<TopicPartition, PartitionLog> created)
            throws IOException {
        directory.addNewLogs(created);
        created.forEach((partition, log) -> {
            directoryOf.put(partition, directory);
            logs.put(partition, log);
        });
    }

    /** Returns the log of a topic's partition, which may be a duplicate that the start has not chosen; or null. */
    @Nullable
    PartitionLog existing(TopicPartition partition, Uuid topicId) {
        PartitionLog chosen = logs.get(partition);
        if (chosen != null) {
            if (PartitionMetadata.claim(setup.disk(), chosen, topicId))
                return chosen;
            moves.deleteUnfinished(partition);
            logs.remove(partition);
            setAside(partition, chosen, Objects.requireNonNull(directoryOf.remove(partition)), topicId);
        }
        for (LogDirectory directory : directories.all()) {
            PartitionLog duplicate = directory.failure() == null ? directory.logs().get(partition) : null;
            if (duplicate == null)
                continue;
            if (PartitionMetadata.claim(setup.disk(), duplicate, topicId)) {
                moved(partition, duplicate, directory);
                return duplicate;
            }
            setAside(partition, duplicate, directory, topicId);
        }
        return null;
    }

    private void setAside(TopicPartition partition, PartitionLog log, LogDirectory directory,
            Uuid newTopicId) {
        log.retire();
        try {
            directory.removeLog(partition);
            StrayLogs.rename(setup, log.directory(), partition, StrayLogs.ofAnotherTopic(newTopicId));
        } catch (IOException e) {
            directory.fail(e);
            throw new LogOfflineException(log.directory(), e);
        }
    }

    /**
     * Deletes a log that its owner has {@link PartitionLog#retire}d, while no flush of it runs: renames its directory
     * now; {@link LogRemoval#remove} deletes it. Removes its checkpointed offsets first, so that they are not used for
     * a later log of the same partition. With a delay the files are left to {@link LogDirectory#removals}, and null is
     * returned.
     */
    public @Nullable LogRemoval delete(TopicPartition partition, long delayMs) throws IOException {
        moves.deleteUnfinished(partition);
        PartitionLog log = logs.remove(partition);
        LogDirectory directory = directoryOf.remove(partition);
        if (log == null || directory == null)
            return null;
        if (!preparedDeletions.remove(partition))
            directory.removeLog(partition);
        if (delayMs == 0)
            return directory.beginRemoval(partition, log, setup.randomness());
        long nowMs = setup.clock().wallMs();
        directory.delayRemoval(partition, log, nowMs + Math.min(delayMs, Long.MAX_VALUE - nowMs),
                setup.randomness());
        return null;
    }

    /**
     * Removes the checkpointed offsets of many retired logs at once; the caller then passes each to {@link #delete}.
     * Otherwise each deletion writes the checkpoints of all logs. A directory that fails goes offline.
     */
    public void prepareDeletions(List<TopicPartition> partitions) {
        for (LogDirectory directory : directories.all()) {
            List<TopicPartition> share = partitions.stream()
                    .filter(each -> directory.equals(directoryOf.get(each))).toList();
            try {
                directory.removeLogs(share);
                preparedDeletions.addAll(share);
            } catch (IOException e) {
                directory.fail(e);
            }
        }
    }

    /** Whether {@link #checkpoint} has nothing to write. Does not block. */
    public boolean isCheckpointed() {
        return directories.isCheckpointed();
    }

    /** Writes the checkpoints of all directories that have changed and have room. One that fails goes offline. */
    public void checkpoint() {
        directories.checkpoint();
    }

    /**
     * Records the broker's epoch in all directories, for {@link LogDirectory#previousBrokerEpoch} of the next start.
     */
    public void recordBrokerEpoch(long brokerEpoch) {
        directories.recordBrokerEpoch(brokerEpoch);
    }

    /**
     * Shuts down cleanly, so that the next start needs no recovery. The owners must not use their logs any more.
     *
     * @param brokerEpoch the epoch to record in each directory, or -1
     */
    public void closeCleanly(long brokerEpoch) {
        closeCleanly(_ -> brokerEpoch);
    }

    /**
     * As {@link #closeCleanly(long)}, for a broker that has not registered since it opened the directories: each
     * directory keeps its previous epoch, otherwise the controllers would assume an unclean shutdown.
     */
    public void closeCleanlyWithoutEpoch() {
        closeCleanly(LogDirectory::previousBrokerEpoch);
    }

    private void closeCleanly(ToLongFunction<LogDirectory> brokerEpochs) {
        moves.close();
        directories.closeCleanly(brokerEpochs);
    }

    /** Releases everything without a clean shutdown: the next start recovers. */
    @Override
    public void close() {
        moves.close();
        directories.close();
    }
}
