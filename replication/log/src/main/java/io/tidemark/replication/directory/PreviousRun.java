package io.tidemark.replication.directory;

import io.tidemark.common.port.Disk;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.checkpoint.LogMarker;
import io.tidemark.replication.log.ClosedLogState;
import io.tidemark.replication.log.LogRecovery.CheckpointedOffsets;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the previous process has left in a log directory: how it stopped, and what it had recorded of each log. The logs
 * are opened from this, and compared with it. Thread-safe.
 */
final class PreviousRun {
    private static final Logger LOG = LoggerFactory.getLogger(PreviousRun.class);

    private final Disk disk;
    private final Path path;
    private final boolean wasClean;
    private final long brokerEpoch;
    private final Map<TopicPartition, CheckpointedOffsets> known = new ConcurrentHashMap<>();
    private final Map<TopicPartition, ClosedLogState> closed;
    private final Map<TopicPartition, CheckpointedOffsets> missing = new ConcurrentHashMap<>();
    private final Set<TopicPartition> markedSynced = ConcurrentHashMap.newKeySet();
    /** Set before the run is shared. */
    private long epochOfSyncMarks = CleanShutdownMarker.NO_EPOCH;

    /** @param shutdown null unless the process has shut down cleanly */
    PreviousRun(Disk disk, Path path, @Nullable ClosedLogsFile shutdown, long brokerEpoch) {
        this.disk = disk;
        this.path = path;
        this.wasClean = shutdown != null;
        this.closed = new ConcurrentHashMap<>(shutdown == null ? Map.of() : shutdown.logs());
        this.brokerEpoch = brokerEpoch;
    }

    /** Reads a locked directory, and deletes the evidence of a clean shutdown, which the first write outdates. Blocks. */
    static PreviousRun take(Disk disk, Path path) throws IOException {
        BrokerEpochMarker.warnOfUnknownMount(disk, path);
        ClosedLogsFile shutdown = readClosed(disk, path);
        PreviousRun run = new PreviousRun(disk, path, shutdown,
                shutdown == null ? BrokerEpochMarker.read(disk, path) : shutdown.brokerEpoch());
        run.epochOfSyncMarks = BrokerEpochMarker.epochOfSyncMarks(disk, path);
        run.readCheckpoints(run.wasClean && disk.exists(path.resolve(CleanShutdownMarker.FILE_NAME)));
        CleanShutdownMarker.delete(disk, path);
        ClosedLogsFile.delete(disk, path);
        return run;
    }

    /**
     * Returns the state at a clean shutdown, or null if there was none. Without per-log states the logs' own files are
     * read.
     */
    private static @Nullable ClosedLogsFile readClosed(Disk disk, Path path) throws IOException {
        try {
            ClosedLogsFile closed = ClosedLogsFile.read(disk, path);
            if (closed != null)
                return closed;
            CleanShutdownMarker marker = CleanShutdownMarker.read(disk, path);
            return marker == null ? null : new ClosedLogsFile(marker.brokerEpoch(), Map.of());
        } catch (CorruptStateFileException e) {
            LOG.warn("Recovering all logs as after an unclean shutdown: {}", e.getMessage());
            return null;
        }
    }

    private void readCheckpoints(boolean clean) throws IOException {
        Map<TopicPartition, Long> starts = read(OffsetCheckpoint.LOG_START_OFFSETS);
        Map<TopicPartition, Long> recovery = read(OffsetCheckpoint.RECOVERY_POINTS);
        Map<TopicPartition, Long> highWatermarks = read(OffsetCheckpoint.HIGH_WATERMARKS);
        Map<TopicPartition, Long> cleaned = read(OffsetCheckpoint.CLEANED_OFFSETS);
        for (Map<TopicPartition, Long> checkpoint : List.of(starts, recovery, highWatermarks, cleaned)) {
            for (TopicPartition partition : checkpoint.keySet()) {
                known.computeIfAbsent(partition,
                        p -> new CheckpointedOffsets(starts.getOrDefault(p, 0L), recovery.getOrDefault(p, 0L),
                                highWatermarks.getOrDefault(p, 0L), clean && recovery.containsKey(p),
                                cleaned.getOrDefault(p, 0L)));
            }
        }
    }

    private Map<TopicPartition, Long> read(String checkpoint) throws IOException {
        return OffsetCheckpoint.readOrEmpty(disk, path.resolve(checkpoint));
    }

    /** As {@link LogDirectory#wasCleanlyStopped}. */
    boolean wasClean() {
        return wasClean;
    }

    /** As {@link LogDirectory#previousBrokerEpoch}. */
    long brokerEpoch() {
        return brokerEpoch;
    }

    /** The broker epoch for which the logs' markers show whether they were synced, or -1 if they show nothing. */
    long epochOfSyncMarks() {
        return epochOfSyncMarks;
    }

    /** Looks for {@link LogMarker#SYNCED} in the directory of a log. Blocks. */
    void readSyncMarker(TopicPartition partition, Path log) throws IOException {
        if (LogMarker.SYNCED.isSet(disk, log))
            markedSynced.add(partition);
    }

    /** The logs in which {@link #readSyncMarker} has found it. */
    Set<TopicPartition> markedSynced() {
        return markedSynced;
    }

    /** Whether everything that the process has written is still there, so that no power failure has come between. */
    boolean hasAllWrites() {
        return wasClean || brokerEpoch >= 0;
    }

    /** Adds the logs that were created after the last checkpoint, unless a power failure may have taken them. */
    void addCreated(List<TopicPartition> partitions) {
        if (!hasAllWrites())
            return;
        for (TopicPartition each : partitions) known.putIfAbsent(each, CheckpointedOffsets.NOTHING);
    }

    /** The partitions that the checkpoints list, without those that the start has found missing. */
    Set<TopicPartition> partitions() {
        return Set.copyOf(known.keySet());
    }

    /** Removes the offsets of a deleted log: a later log of the same partition is another. */
    void remove(TopicPartition partition) {
        known.remove(partition);
    }

    /** Reads for which logs it is known where their segments must begin. Blocks. */
    Set<TopicPartition> readExactStarts() throws IOException {
        boolean areExact = wasClean || BrokerEpochMarker.areDeletionsMarked(disk, path);
        return areExact ? read(OffsetCheckpoint.LOG_START_OFFSETS).keySet() : Set.of();
    }

    /**
     * Removes the checkpointed offsets of all partitions but {@code found}, so that they are not used for later logs of
     * the same partitions. Keeps them for {@link #takeMissing}.
     */
    void retainOnly(Collection<TopicPartition> found) {
        Set<TopicPartition> there = Set.copyOf(found);
        known.forEach((partition, was) -> {
            if (!there.contains(partition))
                missing.put(partition, was);
        });
        known.keySet().retainAll(there);
        closed.keySet().retainAll(there);
    }

    /** Removes and returns the checkpointed offsets of the logs that were not found at the start. */
    Map<TopicPartition, CheckpointedOffsets> takeMissing() {
        Map<TopicPartition, CheckpointedOffsets> taken = Map.copyOf(missing);
        missing.clear();
        return taken;
    }

    /** Removes and returns the state of a log at the last clean shutdown; null if the log's own files must be read. */
    @Nullable
    ClosedLogState takeClosed(TopicPartition partition) {
        return closed.remove(partition);
    }

    /**
     * The checkpointed offsets of a log. One without a recovery point was not closed cleanly, and is recovered as after
     * a crash.
     */
    CheckpointedOffsets checkpointedOffsets(TopicPartition partition) {
        return known.getOrDefault(partition, CheckpointedOffsets.NOTHING);
    }
}
