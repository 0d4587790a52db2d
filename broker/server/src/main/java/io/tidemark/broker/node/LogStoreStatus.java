package io.tidemark.broker.node;

import io.tidemark.broker.repair.DamagedReplicas;
import io.tidemark.broker.replica.LogEndReporter;
import io.tidemark.common.metadata.image.ReplicaDirectories;
import io.tidemark.controller.call.LogEndReport;
import io.tidemark.controller.client.LogDirectoryStatus;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.space.DiskSpace;
import io.tidemark.replication.space.Room;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;

/**
 * Reports which log directories of this node have failed, which partitions are in each of them, and which logs were
 * lost, are damaged or are on a full disk. Ignores directories without an id, which older versions have formatted. Owned by the shard that
 * applies the metadata.
 */
final class LogStoreStatus implements LogDirectoryStatus {
    /**
     * The state of a log directory.
     *
     * @param isKnown whether its free space was looked up since the start; until then, the last report remains
     */
    private record DiskState(LogDirectory directory, boolean isKnown, Room room, boolean isAmple) {
        static DiskState of(LogDirectory directory) {
            DiskSpace space = directory.space();
            return new DiskState(directory, space.status() != null, space.room(), space.isAmple());
        }
    }

    private final LogStore store;
    private final DamagedReplicas damage;
    private final LogEndReporter logEnds;
    private final Executor io;

    /** The disks as {@link #moveCount} last saw them, so that all parts of one report agree. */
    private List<DiskState> disks;
    /** A hash of the hosted partitions while a disk is full, and otherwise 0. */
    private int partitionsHash;

    /** The damaged replicas of the last report. */
    private Set<TopicPartition> damaged = Set.of();

    /** How often these or the state of the disks have changed. */
    private long changes;

    /** @param io threads that may block */
    LogStoreStatus(LogStore store, DamagedReplicas damage, LogEndReporter logEnds, Executor io) {
        this.logEnds = logEnds;
        this.io = io;
        this.store = store;
        this.damage = damage;
        disks = readDisks();
    }

    @Override
    public Set<Uuid> offline() {
        Set<Uuid> offline = new HashSet<>();
        for (LogDirectory each : store.directories()) {
            if (each.failure() != null)
                each.metaProperties().ids().forEach(offline::add);
        }
        // An online directory may have taken over the id of a failed one.
        for (LogDirectory each : store.directories()) {
            if (each.failure() == null)
                offline.remove(each.metaProperties().directoryId());
        }
        return offline;
    }

    @Override
    public List<TopicPartition> partitions(Uuid directory) {
        return store.partitions().stream().filter(each -> {
            LogDirectory location = store.directoryOf(each);
            return location != null && directory.equals(location.metaProperties().directoryId());
        }).toList();
    }

    @Override
    public Map<TopicPartition, Uuid> replicaDirectories() {
        Map<TopicPartition, Uuid> places = new HashMap<>();
        for (TopicPartition each : store.partitions()) {
            LogDirectory location = store.directoryOf(each);
            Uuid id = location == null ? null : location.metaProperties().directoryId();
            if (location != null && id != null && stateOf(location).isKnown)
                places.put(each, location.failure() == null ? condition(each, location, id) : id);
        }
        return places;
    }

    private Uuid condition(TopicPartition partition, LogDirectory location, Uuid id) {
        if (damaged.contains(partition))
            return ReplicaDirectories.DAMAGED;
        boolean hasRoom = stateOf(location).room.isEnoughToLead(Topic.isInternal(partition.topic()));
        return hasRoom ? id : ReplicaDirectories.FULL;
    }

    private DiskState stateOf(LogDirectory directory) {
        return disks.stream().filter(disk -> disk.directory.equals(directory)).findAny()
                .orElseGet(() -> DiskState.of(directory));
    }

    @Override
    public Set<Uuid> withLittleRoom() {
        return disks.stream().filter(disk -> !disk.isAmple)
                .map(disk -> disk.directory.metaProperties().directoryId()).filter(Objects::nonNull)
                .collect(Collectors.toSet());
    }

    @Override
    public long moveCount() {
        Set<TopicPartition> now = damage.lasting().stream().map(TopicIdPartition::topicPartition)
                .collect(Collectors.toSet());
        if (!now.equals(damaged))
            changes++;
        damaged = now;
        if (updateDisks())
            changes++;
        return store.moveCount() + changes;
    }

    /** Takes the present state of the disks; returns whether the replicas that are not to lead may have changed. */
    private boolean updateDisks() {
        List<DiskState> before = disks;
        disks = readDisks();
        int hashBefore = partitionsHash;
        boolean isAnyFull = disks.stream().anyMatch(disk -> disk.room != Room.FOR_ALL);
        // New replicas on a full disk are not to lead either.
        partitionsHash = isAnyFull ? store.partitions().stream().mapToInt(Objects::hashCode).sum() : 0;
        return !disks.equals(before) || partitionsHash != hashBefore;
    }

    private List<DiskState> readDisks() {
        return store.directories().stream().map(DiskState::of).toList();
    }

    @Override
    public Set<TopicPartition> lostLogs() {
        return store.lostLogs();
    }

    @Override
    public boolean isShortened(TopicPartition partition) {
        return store.isShortened(partition);
    }

    /** Stores the end of the last loss at once: a crash before the next checkpoint would have it reported again. */
    @Override
    public void forgetLostLog(TopicPartition partition) {
        store.acknowledgeLostLog(partition);
        if (store.hasLostLogs())
            return;
        try {
            io.execute(store::checkpoint);
        } catch (RejectedExecutionException busy) {
            // The periodic checkpoint stores it.
        }
    }

    @Override
    public LogEndReport logEnds() {
        return logEnds.report();
    }
}
