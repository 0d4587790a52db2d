package io.tidemark.replication.directory;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.port.IoAction;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.log.LogRetirement;
import io.tidemark.replication.log.PartitionLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The logs of deleted topics that can be undeleted. They are closed, and their directories are named by the topic's id.
 * Each change can be repeated after a crash. A directory that fails goes offline. Thread-safe as long as one thread at a
 * time changes them; blocks unless a method says otherwise.
 */
public final class KeptLogs {
    private static final Logger LOG = LoggerFactory.getLogger(KeptLogs.class);

    private record KeptLog(LogDirectory directory, PartitionDirectoryName name, long bytes) {
        Path path() {
            return directory.path().resolve(name.toString());
        }
    }

    private final LogStore store;
    private final LogStore.Setup setup;
    private final Disk disk;
    /** By topic id and partition number; no inner map is empty. Invariant: a log is closed before it is kept. */
    private final Map<Uuid, Map<Integer, KeptLog>> logs = new ConcurrentHashMap<>();
    /** The logs that lacked records at the start. The loss of a deleted topic's log cannot be reported until it returns. */
    private final Set<TopicPartition> lostAtStart = ConcurrentHashMap.newKeySet();

    KeptLogs(LogStore store, LogStore.Setup setup) {
        this.store = store;
        this.setup = setup;
        this.disk = setup.disk();
    }

    /** Adds the logs that the start has found in a directory. */
    void addFound(LogDirectory directory, List<PartitionDirectoryName> names) {
        lostAtStart.addAll(directory.lost().partitions());
        change(directory, () -> {
            for (PartitionDirectoryName each : names)
                add(directory, each);
        });
    }

    /** The topics that have kept logs. Does not block. */
    public Set<Uuid> topicIds() {
        return Collections.unmodifiableSet(logs.keySet());
    }

    /** The size of a topic's kept segments in a directory. Does not block. */
    public long bytes(Uuid topicId, LogDirectory directory) {
        return logs.getOrDefault(topicId, Map.of()).values().stream()
                .filter(each -> each.directory().equals(directory)).mapToLong(KeptLog::bytes).sum();
    }

    /** Called once the logs of the start are matched with the metadata: later losses are reported in time. */
    public void forgetLossesOfStart() {
        lostAtStart.clear();
    }

    // ---- keeping

    /**
     * Takes logs out of the store, so that their names are free.
     *
     * @param names the topic names to look at
     * @param topicIds the topics whose logs nobody uses any more; other logs are left alone
     * @param isInPlace whether a log has the name of its topic, and may stay unless it is closed
     */
    public void keep(Set<String> names, Set<Uuid> topicIds, Predicate<TopicIdPartition> isInPlace) {
        for (LogDirectory directory : store.directories()) {
            Map<TopicIdPartition, PartitionLog> leaving = new LinkedHashMap<>();
            directory.logs().forEach((partition, log) -> {
                if (!names.contains(partition.topic()) || !log.equals(store.log(partition)))
                    return;
                TopicIdPartition id = new TopicIdPartition(topicIdOf(log), partition);
                if (topicIds.contains(id.topicId()) && (!isInPlace.test(id) || isHalfKept(directory, log)))
                    leaving.put(id, log);
            });
            leaving.keySet().forEach(each -> store.forget(each.topicPartition()));
            if (!leaving.isEmpty())
                change(directory, () -> keep(directory, leaving));
            leaving.keySet().forEach(each -> directory.unregister(each.topicPartition()));
        }
    }

    private Uuid topicIdOf(PartitionLog log) {
        Uuid known = log.topicId();
        if (known != null)
            return known;
        try {
            PartitionMetadata found = PartitionMetadata.read(disk, log.directory());
            return found == null ? Uuid.ZERO_UUID : found.topicId();
        } catch (IOException | CorruptStateFileException e) {
            LOG.warn("Failed to read the topic id of {}: {}", log.directory(), e.toString());
            return Uuid.ZERO_UUID;
        }
    }

    /** Whether a log was closed for a deletion, or a crash has interrupted its way out of the store or back. */
    private boolean isHalfKept(LogDirectory directory, PartitionLog log) {
        try {
            return directory.failure() == null
                    && (log.isOffline() || disk.exists(log.directory().resolve(KeptOffsets.FILE_NAME)));
        } catch (IOException e) {
            directory.fail(e);
            return false;
        }
    }

    /** The checkpoints drop the logs before the renames: otherwise a start would report the names as lost. */
    private void keep(LogDirectory directory, Map<TopicIdPartition, PartitionLog> leaving)
            throws IOException {
        for (Map.Entry<TopicIdPartition, PartitionLog> each : leaving.entrySet()) {
            TopicPartition partition = each.getKey().topicPartition();
            seal(each.getValue(),
                    lostAtStart.contains(partition) || directory.lost().partitions().contains(partition));
        }
        directory.removeLogs(leaving.keySet().stream().map(TopicIdPartition::topicPartition).toList());
        for (Map.Entry<TopicIdPartition, PartitionLog> each : leaving.entrySet()) {
            TopicIdPartition id = each.getKey();
            if (!each.getValue().isOffline())
                throw setup.faultHandler().handleFault(id + " is kept while its log is open", null);
            KeptLog earlier = take(id);
            if (earlier != null)
                setAside(earlier, "the partition has had another log since");
            PartitionDirectoryName name = PartitionDirectoryName.kept(id.topicPartition(), id.topicId());
            disk.rename(each.getValue().directory(), directory.path().resolve(name.toString()));
            add(directory, name);
        }
        disk.syncDirectory(directory.path());
    }

    /** Syncs the log, which no shutdown does any more. The offsets are stored last, as the evidence of that. */
    private void seal(PartitionLog log, boolean lacksRecords) throws IOException {
        LogRetirement retirement = new LogRetirement(log);
        if (!log.isOffline())
            retirement.retire();
        boolean isClean = retirement.sync();
        if (!isClean && log.recoveryPoint() < log.logEndOffset()) {
            log.creation().syncTopicId();
            for (Path segment : segments(log.directory())) {
                try (DiskFile file = disk.open(segment, Disk.Mode.READ)) {
                    file.force();
                }
            }
        }
        KeptOffsets offsets = KeptOffsets.read(disk, log.directory()).with(log, lacksRecords, isClean);
        LOG.debug("Keeping {} with {}", log.directory(), offsets);
        if (!offsets.equals(KeptOffsets.NONE))
            offsets.write(disk, log.directory());
    }

    /** Returns the size that an open log would have once it is kept. Reads its files, since the log belongs to a shard. */
    public long bytesIfKept(TopicPartition partition, LogDirectory directory) throws IOException {
        return segmentBytes(directory.pathOf(partition));
    }

    private long segmentBytes(Path log) throws IOException {
        long bytes = 0;
        for (Path segment : segments(log))
            bytes += disk.size(segment);
        return bytes;
    }

    private List<Path> segments(Path log) throws IOException {
        return disk.names(log).stream().filter(name -> name.endsWith(".log")).map(log::resolve).toList();
    }

    /** Of two logs of a partition nothing shows which one is current, so both become strays. */
    private void add(LogDirectory directory, PartitionDirectoryName name) throws IOException {
        KeptLog added = new KeptLog(directory, name, segmentBytes(directory.path().resolve(name.toString())));
        KeptLog other = take(new TopicIdPartition(name.keptTopicId(), name.topicPartition()));
        if (other == null)
            logs.computeIfAbsent(name.keptTopicId(), _ -> new ConcurrentHashMap<>())
                    .put(name.topicPartition().partition(), added);
        else
            List.of(added, other).forEach(each -> setAside(each, "the partition has two kept logs"));
    }

    private @Nullable KeptLog take(TopicIdPartition id) {
        Map<Integer, KeptLog> ofTopic = logs.get(id.topicId());
        KeptLog taken = ofTopic == null ? null : ofTopic.remove(id.partition());
        logs.remove(id.topicId(), Map.of());
        return taken;
    }

    private void setAside(KeptLog log, String reason) {
        change(log.directory(), () -> {
            if (disk.exists(log.path()))
                StrayLogs.rename(setup, log.path(), log.name().topicPartition(), reason);
        });
    }

    // ---- restoring

    /**
     * Puts the logs of an undeleted topic back into the store, whose logs of that name nobody may use. One that lacks
     * records is added to the {@linkplain LogStore#lostLogs lost logs}.
     *
     * @param isAssigned whether a partition still has a replica here; the logs of others become strays
     */
    public void restore(Uuid topicId, String name, IntPredicate isAssigned) {
        Map<LogDirectory, Map<TopicPartition, KeptLog>> returning = new LinkedHashMap<>();
        logs.getOrDefault(topicId, Map.of()).forEach((number, log) -> change(log.directory(), () -> {
            TopicPartition partition = new TopicPartition(name, number);
            if (!isAssigned.test(number) || store.existing(partition, topicId) != null)
                setAside(log, "the undeleted partition has another log, or no replica here");
            else if (disk.exists(log.path()))
                returning.computeIfAbsent(log.directory(), _ -> new LinkedHashMap<>()).put(partition, log);
        }));
        returning.forEach((directory, share) -> change(directory, () -> restore(directory, share, topicId)));
        logs.remove(topicId);
    }

    private void restore(LogDirectory directory, Map<TopicPartition, KeptLog> returning, Uuid topicId)
            throws IOException {
        Map<TopicPartition, KeptOffsets> offsets = new LinkedHashMap<>();
        for (Map.Entry<TopicPartition, KeptLog> each : returning.entrySet()) {
            Path place = directory.pathOf(each.getKey());
            if (disk.exists(place))
                StrayLogs.rename(setup, place, each.getKey(), StrayLogs.ofAnotherTopic(topicId));
            // An empty log is kept without a sync, so its topic id may be left only in its name.
            if (!PartitionMetadata.isReadable(disk, each.getValue().path()))
                new PartitionMetadata(topicId).write(disk, each.getValue().path());
            disk.rename(each.getValue().path(), place);
            offsets.put(each.getKey(), KeptOffsets.read(disk, place));
        }
        disk.syncDirectory(directory.path());
        LOG.debug("Restoring the kept logs of topic {} in {}: {}", topicId, directory.path(), offsets);
        Map<TopicPartition, PartitionLog> opened = new LogDirectoryLoader(setup, directory).openKept(offsets);
        store.addNew(directory, opened);
        directory.checkpoint();
        for (PartitionLog each : opened.values())
            change(directory, KeptOffsets.file(disk, each.directory())::delete);
    }

    /** Whether the store has a log of a partition with this topic id. */
    public boolean isInStore(TopicIdPartition id) {
        PartitionLog log = store.log(id.topicPartition());
        if (log == null)
            return false;
        Uuid found = topicIdOf(log);
        return found.equals(id.topicId()) || found.equals(Uuid.ZERO_UUID);
    }

    // ---- purging

    /** Hands the logs of a purged topic to the {@link DelayedRemovals} of their directories. */
    public void purge(Uuid topicId, long filesUntilMs) {
        for (KeptLog log : logs.getOrDefault(topicId, Map.of()).values())
            change(log.directory(), () -> {
                LOG.debug("Purging the kept log {}", log.path());
                if (disk.exists(log.path()))
                    log.directory().removals().mark(log.path(), log.name().topicPartition(), filesUntilMs,
                            setup.randomness());
            });
        logs.remove(topicId);
    }

    private static void change(LogDirectory directory, IoAction change) {
        try {
            if (directory.failure() == null)
                change.run();
        } catch (IOException e) {
            directory.fail(e);
        } catch (LogOfflineException e) {
            LOG.error("Failed to move the log of a deleted topic: {}", e.getMessage());
        }
    }
}
