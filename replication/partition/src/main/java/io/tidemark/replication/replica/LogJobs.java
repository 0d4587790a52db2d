package io.tidemark.replication.replica;

import io.tidemark.common.port.IoAction;
import io.tidemark.common.task.Countdown;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.directory.LogLoan;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.record.Damage;
import io.tidemark.replication.repair.RepairOutcome;
import io.tidemark.replication.repair.RepairedReplica;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.throttle.BackgroundCopyThrottle;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The background jobs of a replica's log, and the rules about which may run at the same time:
 *
 * <ul>
 *   <li>Truncation needs the log for itself: it pauses all other jobs.
 *   <li>A move to another log directory aborts a compaction, and none begins before the move has ended.
 *   <li>A repair aborts a compaction, since readers wait for it. A move does not replace the log during a repair.
 * </ul>
 *
 * <p>Owned by the shard.
 */
public final class LogJobs {
    private static final Logger LOG = LoggerFactory.getLogger(LogJobs.class);

    /** The replica that uses the log between and beside the jobs. Called on the shard. */
    public interface Owner {
        /** Returns whether the replica has ended, so that no job may begin. */
        boolean isOffline();

        /** Ends the replica because its disk has failed. */
        void goOffline(LogOfflineException cause);

        /** Writes what is staged in this turn, and answers its requests. */
        void endTurn();

        /** Applies the changes that were deferred while the log was held. The log may be another one now. */
        void resume();

        /** Appends a batch that was parked while the log was held. */
        void append(ProduceRequest request);

        /** Called when readers that wait for a repair must read again. */
        void repaired();
    }

    /** A truncation's change of the log; it runs on an I/O thread. */
    private interface Cut {
        void apply(LogLoan loan) throws IOException;
    }

    private final JobContext context;
    private final LocalReplica local;
    private final Owner owner;
    private final ReplicaMoving moving;
    private final ReplicaCleaning cleaning;
    private final ReplicaScrubbing scrubbing;

    /** The jobs that a truncation pauses. */
    private final List<LogJob> pausable;

    /** Invariant: one truncation runs at a time. Meanwhile the shard reads only the log's offsets. */
    private boolean isTruncating;

    /** Runs instead of all else when the truncation ends, if the jobs were stopped during it. */
    private @Nullable Runnable whenTruncationStopped;

    /** Creates the jobs, and begins to repair the damage that recovery has found. */
    public LogJobs(JobContext context, LocalReplica local, Owner owner) {
        this.context = context;
        this.local = local;
        this.owner = owner;
        Consumer<LogOfflineException> onFailure = owner::goOffline;
        this.moving = new ReplicaMoving(context, local, owner);
        this.cleaning = new ReplicaCleaning(context, local, this::mayClean, onFailure);
        this.scrubbing = new ReplicaScrubbing(context, local, onFailure);
        LogRepairing repairing = new LogRepairing();
        this.pausable = List.of(cleaning, scrubbing, repairing, moving, local.deletions());
        local.repair().begin(repairing);
    }

    public ReplicaCleaning cleaning() {
        return cleaning;
    }

    public ReplicaScrubbing scrubbing() {
        return scrubbing;
    }

    public ReplicaMoving moving() {
        return moving;
    }

    private boolean mayClean() {
        return !owner.isOffline() && !isTruncating && moving.progress() == null
                && !local.repair().isRunning();
    }

    /** Returns whether a job replaces or truncates the log now, so that the replica must not change its role. */
    public boolean isLogHeld() {
        return isTruncating || moving.isHolding();
    }

    /** Repairs a damage, and reports the outcome of the next attempt. */
    public void repair(Damage damage, Consumer<RepairOutcome> listener) {
        local.repair().repair(damage, listener);
    }

    /** Starts a move to another log directory; if it is the current one, a running move is cancelled. */
    public void moveTo(LogStore store, BackgroundCopyThrottle throttle, LogDirectory target) {
        cleaning.pause(() -> {
            if (!owner.isOffline())
                moving.moveTo(store, throttle, target);
        });
    }

    // ---- truncation and end

    /**
     * Truncates the log on an I/O thread; only allowed while no truncation runs.
     *
     * @param whenTruncated runs unless the disk fails or the jobs are stopped
     */
    public void truncateTo(long offset, Runnable whenTruncated) {
        long end = local.log().logEndOffset();
        truncate(loan -> {
            loan.truncateTo(offset);
            if (offset < end)
                LOG.info("Truncated {} from offset {} to {}", local.id(), end, offset);
        }, whenTruncated);
    }

    /**
     * As {@link #truncateTo}, but empties the log, which then starts at the offset.
     *
     * @param producers the snapshot of the producers' states at the offset; null if there are none
     */
    public void restartAt(long offset, @Nullable ByteBuffer producers, Runnable whenTruncated) {
        if (LOG.isDebugEnabled())
            LOG.debug("Emptying {}, which has offsets {} to {}; it restarts at offset {}", local.id(),
                    local.log().logStartOffset(), local.log().logEndOffset(), offset);
        truncate(loan -> loan.truncateFullyAndStartAt(offset, producers), whenTruncated);
    }

    /** Waits until no other job and no flush runs, lends the log to an I/O thread, and takes it back. */
    private void truncate(Cut cut, Runnable whenTruncated) {
        if (isTruncating)
            throw local.fault("is truncated twice at once");
        isTruncating = true;
        Countdown running = new Countdown(pausable.size(),
                () -> local.stopFlushes(() -> lend(cut, whenTruncated)));
        for (LogJob each : pausable)
            each.pause(running::countDown);
    }

    private void lend(Cut cut, Runnable whenTruncated) {
        if (local.log().isOffline()) {
            endTruncation(whenTruncated);
            return;
        }
        try {
            LogLoan loan = new LogLoan(local.directory(), local.log());
            context.onIo(() -> cut.apply(loan), _ -> {
                takeBack(loan);
                endTruncation(whenTruncated);
            });
        } catch (LogOfflineException offline) {
            endTruncation(whenTruncated);
        }
    }

    private static void takeBack(LogLoan loan) {
        try {
            loan.takeBack();
        } catch (LogOfflineException failed) {
            // After a failure the log is offline, which endTruncation reports.
        }
    }

    private void endTruncation(Runnable whenTruncated) {
        isTruncating = false;
        if (whenTruncationStopped != null) {
            whenTruncationStopped.run();
            return;
        }
        LogOfflineException failure = null;
        if (local.log().isOffline())
            failure = offlineCause();
        else
            local.resumeFlushes();
        pausable.forEach(LogJob::resume);
        if (failure == null)
            whenTruncated.run();
        else
            owner.goOffline(failure);
    }

    private @Nullable LogOfflineException offlineCause() {
        try {
            local.log().write();
            return null;
        } catch (LogOfflineException e) {
            return e;
        }
    }

    /**
     * Ends all jobs and flushes for good.
     *
     * @param isRemoved whether the replica is deleted, as opposed to a broker that stops
     * @param whenReleased runs once nothing uses the log any more
     */
    public void stop(boolean isRemoved, Runnable whenReleased) {
        Countdown running = new Countdown(pausable.size() + 1, () -> local.stopFlushes(whenReleased));
        for (LogJob each : pausable)
            each.stop(isRemoved, running::countDown);
        if (isTruncating)
            whenTruncationStopped = running::countDown;
        else
            running.countDown();
    }

    /** Lets repairs use the log by the rules. */
    private final class LogRepairing implements LogJob, RepairedReplica {
        @Override
        public void pause(Runnable whenPaused) {
            local.repair().pause(whenPaused);
        }

        @Override
        public void resume() {
            local.repair().resume();
        }

        @Override
        public void stop(boolean isRemoved, Runnable whenStopped) {
            local.repair().stop(whenStopped);
        }

        @Override
        public TopicIdPartition partition() {
            return local.id();
        }

        @Override
        public PartitionLog log() {
            return local.log();
        }

        @Override
        public void onIo(IoAction work, Consumer<@Nullable IOException> then) {
            context.onIo(work, then);
        }

        @Override
        public void checkpoint() throws IOException {
            local.directory().checkpoint();
        }

        @Override
        public void flushIfDue() {
            local.flushIfDue();
        }

        @Override
        public void whenFree(Runnable task) {
            cleaning.pause(task);
        }

        @Override
        public boolean mayRepair() {
            return !owner.isOffline() && !isLogHeld();
        }

        @Override
        public void repaired() {
            owner.repaired();
        }

        @Override
        public void failed(LogOfflineException cause) {
            owner.goOffline(cause);
        }
    }
}
