package io.tidemark.broker.node;

import io.tidemark.broker.repair.DamagedReplicas;
import io.tidemark.broker.replica.LogEndReporter;
import io.tidemark.common.metadata.image.ReplicaDirectories;
import io.tidemark.controller.call.LogEndReport;
import io.tidemark.controller.client.LogDirectoryStatus;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.directory.LogStore;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * Reports which log directories of this node have failed, which partitions are in each of them, and which logs were
 * lost, are damaged or are on a full disk. Ignores directories without an id, which older versions have formatted. Owned by the shard that
 * applies the metadata.
 */
final class LogStoreStatus implements LogDirectoryStatus {
    private final LogStore store;
    private final DamagedReplicas damage;
    private final LogEndReporter logEnds;
    private final Executor io;

    private final FullDisks fullDisks;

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
        this.fullDisks = new FullDisks(store);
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
            if (location != null && id != null && fullDisks.isKnown(location))
                places.put(each, location.failure() == null ? condition(each, location, id) : id);
        }
        return places;
    }

    private Uuid condition(TopicPartition partition, LogDirectory location, Uuid id) {
        if (damaged.contains(partition))
            return ReplicaDirectories.DAMAGED;
        return fullDisks.isFull(location, partition.topic()) ? ReplicaDirectories.FULL : id;
    }

    @Override
    public Set<Uuid> withLittleRoom() {
        return fullDisks.withLittleRoom();
    }

    @Override
    public long moveCount() {
        Set<TopicPartition> now = damage.lasting().stream().map(TopicIdPartition::topicPartition)
                .collect(Collectors.toSet());
        if (!now.equals(damaged))
            changes++;
        damaged = now;
        if (fullDisks.update())
            changes++;
        return store.moveCount() + changes;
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
