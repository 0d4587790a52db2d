package io.tidemark.replication.partition;

import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.log.SegmentDeletion;
import io.tidemark.replication.space.Room;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * Deletes segments that were removed from a log, on I/O threads: it renames their files at once and removes them
 * after {@code file.delete.delay.ms}, or immediately if the disk is full. Readers that have them open go on. Files that are left at a stop are removed at
 * the next start. Owned by the shard.
 */
final class SegmentCleanup {
    private final LocalReplica local;
    private final Consumer<LogOfflineException> onFailure;

    /** @param onFailure called on the shard when the disk under the replica's log has failed */
    SegmentCleanup(LocalReplica local, Consumer<LogOfflineException> onFailure) {
        this.local = local;
        this.onFailure = onFailure;
    }

    /** Deletes segments of the replica's log, if there are any. */
    void delete(SegmentDeletion deletion) {
        if (deletion.isEmpty())
            return;
        PartitionLog log = local.log;
        long delayMs = local.room() == Room.FOR_ALL ? log.config().fileDeleteDelayMs() : 0;
        run(log, deletion::mark,
                () -> local.context.shard().schedule(delayMs, () -> run(log, deletion::remove, () -> {})));
    }

    private void run(PartitionLog log, ReplicaContext.BlockingWork work, Runnable then) {
        local.context.onIo(work, failure -> {
            if (failure == null)
                then.run();
            else
                failed(log, failure);
        });
    }

    /** Reports the failure unless the replica has moved to another directory meanwhile and has another log. */
    private void failed(PartitionLog log, IOException cause) {
        LogOfflineException offline = log.flushFailed(cause);
        if (log.equals(local.log))
            onFailure.accept(offline);
    }
}
