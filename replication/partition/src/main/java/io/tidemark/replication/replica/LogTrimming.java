package io.tidemark.replication.replica;

import io.tidemark.replication.cold.ColdReader;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.log.SegmentDeletion;
import io.tidemark.replication.space.Room;
import java.io.IOException;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes records from the start of a replica's log, by retention or DeleteRecords. It persists each new log start
 * offset at once, so that deleted records do not reappear after a crash. Owned by the shard.
 */
public final class LogTrimming {
    private static final Logger LOG = LoggerFactory.getLogger(LogTrimming.class);

    private final JobContext context;
    private final LocalReplica local;
    private final Runnable onStartAdvanced;
    private final Consumer<LogOfflineException> onFailure;
    private final Runnable onDurable;
    private final Runnable retention;
    private final ColdReader reader;

    private boolean awaitsFlush;
    private boolean isCommitting;

    /** The durable log start offset when {@link #onDurable} last ran. */
    private long reportedStart;

    /**
     * @param onStartAdvanced wakes the pending fetches: an idle follower joins the ISR only once it has the leader's
     *     log start offset
     * @param onFailure called on the shard when the disk under the replica's log has failed
     * @param onDurable runs on the shard when a later log start offset is durable, or the log has gone offline
     * @param retention applies the retention again, as after the timestamps that it needs have been loaded
     */
    public LogTrimming(JobContext context, LocalReplica local, Runnable onStartAdvanced,
            Consumer<LogOfflineException> onFailure,
            Runnable onDurable, Runnable retention) {
        this.context = context;
        this.local = local;
        this.onStartAdvanced = onStartAdvanced;
        this.onFailure = onFailure;
        this.onDurable = onDurable;
        this.retention = retention;
        this.reader = ColdReader.background(retention);
        reportedStart = local.log().durableLogStartOffset();
    }

    /**
     * Deletes the records below an offset, which must not be above the high watermark. On a full disk, an active segment
     * without further records does not wait for the next periodic retention.
     */
    public void deleteBelow(long offset) {
        delete(() -> local.log().advanceLogStartOffset(offset));
        if (local.room() != Room.FOR_ALL && offset == local.log().logEndOffset())
            context.shard().execute(retention);
    }

    /**
     * Removes expired segments and producers as configured, and flushes segments that must be flushed before they can
     * be removed.
     *
     * @param isLeader whether it decides about the segments that wait for the remote storage
     */
    public void applyRetention(boolean isLeader) {
        local.log().expireProducers();
        delete(() -> local.log().attempt(reader, local.log()::applyRetention));
        if (isLeader && local.isBacklogExcessive() && local.log().config().tiering().backlog().deletes())
            deleteBacklog();
        awaitsFlush = local.log().flushing().hasClosedUnflushed();
        if (awaitsFlush)
            local.flushIfDue();
    }

    private void deleteBacklog() {
        Long backlogEnd = local.log().attempt(reader, local.log()::backlogEndOffset);
        long end = backlogEnd == null ? 0 : Math.min(backlogEnd, local.log().lastStableOffset());
        if (end <= local.log().logStartOffset())
            return;
        LOG.error(
                "{}: offsets {} to {} are deleted although they may not be in the remote storage: such segments take more"
                        + " than remote.log.backlog.max.disk.percent of the disk, and remote.log.backlog.policy is delete",
                local.id(), local.log().logStartOffset(), end - 1);
        deleteBelow(end);
    }

    /** Returns whether retention may remove more once a flush has ended. */
    public boolean awaitsFlush() {
        return awaitsFlush;
    }

    private void delete(Supplier<@Nullable SegmentDeletion> removal) {
        long startBefore = local.log().logStartOffset();
        SegmentDeletion deletion = removal.get();
        if (deletion != null)
            deleteFiles(deletion);
        if (local.log().logStartOffset() != startBefore)
            onStartAdvanced.run();
        local.trimmed(reader);
        commitLogStart();
    }

    // ---- the files

    /**
     * Renames the files of removed segments at once, and deletes them after {@code file.delete.delay.ms}, or
     * immediately if the disk is full. Readers that have them open go on. The next start deletes what a stop leaves.
     */
    private void deleteFiles(SegmentDeletion deletion) {
        if (deletion.isEmpty())
            return;
        PartitionLog log = local.log();
        long delayMs = local.room() == Room.FOR_ALL ? log.config().fileDeleteDelayMs() : 0;
        Runnable remove = () -> context.onIoInSlices(deletion::removeSlice, unlessFailed(log, () -> {}));
        local.deletions().add(deletion, unlessFailed(log, () -> context.shard().schedule(delayMs, remove)));
    }

    private Consumer<@Nullable IOException> unlessFailed(PartitionLog log, Runnable then) {
        return failure -> {
            if (failure == null) {
                then.run();
                return;
            }
            LogOfflineException offline = log.flushFailed(failure);
            if (log.equals(local.log())) // else the replica has moved to another directory meanwhile
                onFailure.accept(offline);
        };
    }

    // ---- the log start offset

    private void commitLogStart() {
        PartitionLog log = local.log();
        if (isCommitting || log.isOffline())
            return;
        if (log.durableLogStartOffset() != log.logStartOffset()) {
            isCommitting = true;
            local.directory().checkpointer().checkpoint(context.io(),
                    () -> onCheckpointTried(log));
        } else if (reportedStart != log.logStartOffset()) {
            // The checkpoint was written for another log of the directory in the meantime, and included this one.
            context.shard().execute(this::reportDurable);
        }
    }

    /** Runs on any thread. A stopping node does not wait for the checkpoint, so the shard may be closed by now. */
    private void onCheckpointTried(PartitionLog log) {
        try {
            context.shard().execute(() -> onCommitted(log));
        } catch (RejectedExecutionException closed) {
            LOG.debug("{}: the node stopped during the checkpoint of its log start offset", local.id());
        }
    }

    private void reportDurable() {
        reportedStart = local.log().durableLogStartOffset();
        onDurable.run();
    }

    private void onCommitted(PartitionLog log) {
        isCommitting = false;
        boolean hasMoved = log.durableLogStartOffset() != reportedStart;
        if (hasMoved || log.isOffline())
            reportDurable();
        if (hasMoved || !log.equals(local.log()))
            commitLogStart();
        else
            context.shard().schedule(context.limits().ioRetryMs(), this::commitLogStart);
    }
}
