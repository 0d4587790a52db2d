package io.tidemark.broker.replica;

import io.tidemark.common.task.PacedExecutor;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.directory.LogRemoval;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.partition.ReplicaContext;
import io.tidemark.replication.throttle.BackgroundCopyThrottle;
import java.io.IOException;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens, moves and deletes the logs of one shard's replicas. The work runs on I/O threads, the callbacks on the shard. */
final class ReplicaStorage {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaStorage.class);

    private final ReplicaContext context;
    private final LogStore store;
    private final LogQueues queues;
    private final BackgroundCopyThrottle moves;
    private final PreferredDirectories preferred;
    private final PacedExecutor openedLogs;

    ReplicaStorage(ReplicaContext context, LogStore store, LogQueues queues, BackgroundCopyThrottle moves,
            PreferredDirectories preferred) {
        this.context = context;
        this.store = store;
        this.queues = queues;
        this.moves = moves;
        this.preferred = preferred;
        this.openedLogs = new PacedExecutor(context.shard());
    }

    /** Opens a log, and creates it if necessary. */
    void open(TopicIdPartition partition, BiConsumer<PartitionLog, LogDirectory> opened,
            Consumer<LogOfflineException> failed) {
        TopicPartition key = partition.topicPartition();
        LogDirectory preferredDirectory = preferred.take(key);
        queues.pendingOpenings().begin(key);
        context.onIo(() -> {
            try {
                PartitionLog log = create(partition, preferredDirectory);
                LogDirectory directory = Objects.requireNonNull(store.directoryOf(key));
                openedLogs.execute(() -> opened.accept(log, directory));
            } catch (LogOfflineException e) {
                context.shard().execute(() -> failed.accept(e));
            }
        });
    }

    private PartitionLog create(TopicIdPartition partition, @Nullable LogDirectory preferredDirectory) {
        try {
            return store.create(partition.topicPartition(), partition.topicId(), preferredDirectory);
        } finally {
            queues.pendingOpenings().end(partition.topicPartition());
        }
    }

    /** Deletes a retired log, and runs a task once its name is free. */
    void delete(TopicPartition key, long delayMs, Runnable deleted) {
        context.onIo(queues.deletions().add(key, () -> deleteLog(key, delayMs, deleted)));
    }

    /** Runs on an I/O thread. After a failure the log's directory is offline, and the next log uses another one. */
    private void deleteLog(TopicPartition key, long delayMs, Runnable deleted) {
        try {
            LogRemoval removal;
            try {
                removal = store.delete(key, delayMs);
            } finally {
                context.shard().execute(deleted);
            }
            if (removal != null)
                removal.remove();
        } catch (IOException e) {
            LOG.warn("Failed to delete the log of {}: {}", key, e.toString());
        }
    }

    // ---- moving between log directories

    Errors moveTo(Partition partition, LogDirectory target) {
        if (partition.isOffline() || partition.log().isOffline())
            return Errors.KAFKA_STORAGE_ERROR;
        partition.moveTo(store, moves, target);
        return Errors.NONE;
    }

    Errors remember(TopicPartition partition, LogDirectory target) {
        preferred.put(partition, target);
        return Errors.NOT_LEADER_OR_FOLLOWER;
    }

    /** Begins a move again that an earlier process has not finished. */
    void resumeMove(Partition partition) {
        LogDirectory unfinished = store.moves().unfinished(partition.id().topicPartition());
        if (unfinished != null)
            partition.moveTo(store, moves, unfinished);
    }
}
