package io.tidemark.replication.partition;

import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.log.SegmentDeletion;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes records from the start of a replica's log, by retention or DeleteRecords. It persists each new log start
 * offset at once, so that deleted records do not reappear after a crash, and wakes the pending fetches: an idle
 * follower joins the ISR only once it has the leader's log start offset. Owned by the shard.
 */
final class LogTrimming {
    private static final Logger LOG = LoggerFactory.getLogger(LogTrimming.class);

    private final LocalReplica local;
    private final PendingFetches pendingFetches;
    private final SegmentCleanup cleanup;
    private final Runnable onDurable;

    private boolean awaitsFlush;
    private boolean isCommitting;

    /** The durable log start offset when {@link #onDurable} last ran. */
    private long reportedStart;

    /**
     * @param onFailure called on the shard when the disk under the replica's log has failed
     * @param onDurable runs on the shard when a later log start offset is durable, or the log has gone offline
     */
    LogTrimming(LocalReplica local, PendingFetches pendingFetches, Consumer<LogOfflineException> onFailure,
            Runnable onDurable) {
        this.local = local;
        this.pendingFetches = pendingFetches;
        this.cleanup = new SegmentCleanup(local, onFailure);
        this.onDurable = onDurable;
        reportedStart = local.log.durableLogStartOffset();
    }

    /** Deletes the records below an offset, which must not be above the high watermark. */
    void deleteBelow(long offset) {
        delete(() -> local.log.advanceLogStartOffset(offset));
    }

    /**
     * Removes expired segments and producers as configured, and flushes segments that must be flushed before they can
     * be removed.
     *
     * @param isLeader whether it decides about the segments that wait for the remote storage
     */
    void applyRetention(boolean isLeader) {
        local.log.expireProducers();
        delete(local.log::applyRetention);
        if (isLeader && local.isBacklogExcessive() && local.log.config().tiering().backlog().deletes())
            deleteBacklog();
        awaitsFlush = local.log.flushing().hasClosedUnflushed();
        if (awaitsFlush)
            local.commits.flushIfDue();
    }

    private void deleteBacklog() {
        long end = Math.min(local.log.backlogEndOffset(), local.log.lastStableOffset());
        if (end <= local.log.logStartOffset())
            return;
        LOG.error(
                "{}: offsets {} to {} are deleted although they may not be in the remote storage: such segments take more"
                        + " than remote.log.backlog.max.disk.percent of the disk, and remote.log.backlog.policy is delete",
                local.partition, local.log.logStartOffset(), end - 1);
        deleteBelow(end);
    }

    /** Returns whether retention may remove more once a flush has ended. */
    boolean awaitsFlush() {
        return awaitsFlush;
    }

    private void delete(Supplier<SegmentDeletion> removal) {
        long startBefore = local.log.logStartOffset();
        cleanup.delete(removal.get());
        if (local.log.logStartOffset() != startBefore)
            pendingFetches.wake();
        local.repair.onDeleted();
        local.countBacklog();
        commitLogStart();
    }

    // ---- the log start offset

    private void commitLogStart() {
        PartitionLog log = local.log;
        if (isCommitting || log.isOffline())
            return;
        if (log.durableLogStartOffset() != log.logStartOffset()) {
            isCommitting = true;
            local.directory.checkpointer().checkpoint(local.context.io(),
                    () -> onCheckpointTried(log));
        } else if (reportedStart != log.logStartOffset()) {
            // The checkpoint was written for another log of the directory in the meantime, and included this one.
            local.context.shard().execute(this::reportDurable);
        }
    }

    /** Runs on any thread. A stopping node does not wait for the checkpoint, so the shard may be closed by now. */
    private void onCheckpointTried(PartitionLog log) {
        try {
            local.context.shard().execute(() -> onCommitted(log));
        } catch (RejectedExecutionException closed) {
            LOG.debug("{}: the node stopped during the checkpoint of its log start offset", local.partition);
        }
    }

    private void reportDurable() {
        reportedStart = local.log.durableLogStartOffset();
        onDurable.run();
    }

    private void onCommitted(PartitionLog log) {
        isCommitting = false;
        boolean hasMoved = log.durableLogStartOffset() != reportedStart;
        if (hasMoved || log.isOffline())
            reportDurable();
        if (hasMoved || !log.equals(local.log))
            commitLogStart();
        else
            local.context.shard().schedule(local.context.limits().ioRetryMs(), this::commitLogStart);
    }
}
