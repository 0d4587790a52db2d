package io.tidemark.replication.directory;

import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.log.PartitionLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The moves of logs between the directories of a node (KIP-113): begins them, and finds those that a shutdown has
 * interrupted. Thread-safe.
 */
public final class LogMoves {
    private static final Logger LOG = LoggerFactory.getLogger(LogMoves.class);

    private final LogStore store;
    private final LogStore.Setup setup;
    private final Set<LogMove> running = ConcurrentHashMap.newKeySet();

    LogMoves(LogStore store, LogStore.Setup setup) {
        this.store = store;
        this.setup = setup;
    }

    /** Whether the directory name of a partition's copy is short enough for file systems; Kafka has the same limit. */
    public static boolean isPossible(TopicPartition partition) {
        return PartitionDirectoryName.ofCopy(partition, "0".repeat(PartitionDirectoryName.UNIQUE_LENGTH))
                .toString().length() <= PartitionDirectoryName.MAX_LENGTH;
    }

    /**
     * Creates an empty copy of a log in another directory. Blocks.
     *
     * @param target one of {@link LogStore#directories}
     * @throws IOException if the target has failed, or fails now
     */
    public LogMove begin(TopicPartition partition, PartitionLog log, LogDirectory target) throws IOException {
        IOException failure = target.failure();
        if (failure != null)
            throw failure;
        syncCreation(log);
        PartitionMetadata metadata = metadata(log);
        try {
            PartitionLog copy = new LogDirectoryLoader(setup, target).createCopy(partition, metadata,
                    log.config());
            deleteUnfinished(partition);
            LogMove move = new LogMove(store, setup, partition, target, copy);
            running.add(move);
            return move;
        } catch (IOException e) {
            target.fail(e);
            throw e;
        }
    }

    /** After a power failure, a start needs the log's topic id to see that the copy replaces it. */
    private static void syncCreation(PartitionLog log) {
        try {
            log.creation().sync();
        } catch (IOException e) {
            throw log.flushFailed(e);
        }
    }

    private @Nullable PartitionMetadata metadata(PartitionLog log) throws IOException {
        try {
            return PartitionMetadata.read(setup.disk(), log.directory());
        } catch (CorruptStateFileException e) {
            throw new LogMove.LogMoveAbortedException(String.valueOf(e.getMessage()));
        }
    }

    /** The target of a move that the last shutdown has interrupted, or null if there is none. Does not block. */
    public @Nullable LogDirectory unfinished(TopicPartition partition) {
        return store.directories().stream()
                .filter(each -> each.failure() == null && each.unfinishedCopies().containsKey(partition))
                .findFirst().orElse(null);
    }

    /** Deletes what is left of such a move. Blocks. */
    public void deleteUnfinished(TopicPartition partition) {
        for (LogDirectory each : store.directories()) {
            Path left = each.unfinishedCopies().remove(partition);
            if (left == null || each.failure() != null)
                continue;
            try {
                setup.disk().delete(left);
            } catch (IOException e) {
                LOG.warn("Failed to delete {}: {}", left, e.toString());
            }
        }
    }

    void ended(LogMove move) {
        running.remove(move);
    }

    /** Closes the copies of all running moves; the next start begins these moves again. */
    void close() {
        for (LogMove move : List.copyOf(running)) move.close();
    }
}
