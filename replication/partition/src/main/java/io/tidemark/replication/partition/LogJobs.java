package io.tidemark.replication.partition;

import io.tidemark.common.port.Countdown;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.repair.RepairedReplica;
import io.tidemark.replication.throttle.BackgroundCopyThrottle;
import java.io.IOException;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;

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
final class LogJobs {
    final ReplicaMoving moving;
    final ReplicaCleaning cleaning;
    final ReplicaScrubbing scrubbing;
    private final LocalReplica local;
    private final BooleanSupplier isOffline;
    private final Consumer<LogOfflineException> onFailure;
    private final FollowerTruncation truncation;

    /** The jobs that a truncation pauses. */
    private final List<LogJob> pausable;

    /**
     * @param isOffline whether the replica has ended, so that no job may begin
     * @param whenRepaired makes waiting readers read again
     */
    LogJobs(LocalReplica local, BooleanSupplier isOffline, MoveCallbacks callbacks, Runnable whenRepaired) {
        this.local = local;
        this.isOffline = isOffline;
        this.onFailure = callbacks.offline();
        this.truncation = new FollowerTruncation(local);
        this.moving = new ReplicaMoving(local, callbacks);
        this.cleaning = new ReplicaCleaning(local, this::mayClean, onFailure);
        this.scrubbing = new ReplicaScrubbing(local, onFailure);
        LogRepairing repairing = new LogRepairing(whenRepaired);
        this.pausable = List.of(cleaning, scrubbing, repairing, moving);
        local.repair.begin(repairing);
    }

    /** Lets repairs use the log by the rules. */
    private final class LogRepairing implements LogJob, RepairedReplica {
        private final Runnable whenRepaired;

        LogRepairing(Runnable whenRepaired) {
            this.whenRepaired = whenRepaired;
        }

        @Override
        public void pause(Runnable whenPaused) {
            local.repair.pause(whenPaused);
        }

        @Override
        public void resume() {
            local.repair.resume();
        }

        @Override
        public void stop(boolean isRemoved, Runnable whenStopped) {
            local.repair.stop(whenStopped);
        }

        @Override
        public TopicIdPartition partition() {
            return local.partition;
        }

        @Override
        public PartitionLog log() {
            return local.log;
        }

        @Override
        public void onIo(BlockingWork work, Consumer<@Nullable IOException> then) {
            local.context.onIo(work::run, then);
        }

        @Override
        public void checkpoint() throws IOException {
            local.directory.checkpoint();
        }

        @Override
        public void flushIfDue() {
            local.commits.flushIfDue();
        }

        @Override
        public void whenFree(Runnable task) {
            cleaning.pause(task);
        }

        @Override
        public boolean mayRepair() {
            return !isOffline.getAsBoolean() && !isLogHeld();
        }

        @Override
        public void repaired() {
            whenRepaired.run();
        }

        @Override
        public void failed(LogOfflineException cause) {
            onFailure.accept(cause);
        }
    }

    private boolean mayClean() {
        return !isOffline.getAsBoolean() && !truncation.isRunning() && moving.moveProgress() == null
                && !local.repair.isRunning();
    }

    /** Returns whether a job replaces or truncates the log now, so that the replica must not change its role. */
    boolean isLogHeld() {
        return truncation.isRunning() || moving.isHolding();
    }

    /** Starts a move to another log directory; if it is the current one, a running move is cancelled. */
    void move(LogStore store, BackgroundCopyThrottle throttle, LogDirectory target) {
        cleaning.pause(() -> {
            if (!isOffline.getAsBoolean())
                moving.moveTo(store, throttle, target);
        });
    }

    /**
     * Truncates the log on an I/O thread; only allowed while no truncation runs.
     *
     * @param whenTruncated runs unless the disk fails or the jobs are stopped
     */
    void truncate(FollowerStep step, Runnable whenTruncated) {
        truncation.begin(step, this::pause, failure -> {
            pausable.forEach(LogJob::resume);
            if (failure == null)
                whenTruncated.run();
            else
                onFailure.accept(failure);
        });
    }

    private void pause(Runnable whenPaused) {
        Countdown running = new Countdown(pausable.size(), whenPaused);
        for (LogJob each : pausable)
            each.pause(running::countDown);
    }

    /**
     * Ends all jobs and flushes for good.
     *
     * @param isRemoved whether the replica is deleted, as opposed to a broker that stops
     * @param whenReleased runs once nothing uses the log any more
     */
    void stop(boolean isRemoved, Runnable whenReleased) {
        Countdown running = new Countdown(pausable.size() + 1, () -> local.commits.stop(whenReleased));
        for (LogJob each : pausable)
            each.stop(isRemoved, running::countDown);
        truncation.stop(running::countDown);
    }
}
