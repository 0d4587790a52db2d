package io.tidemark.replication.log;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongConsumer;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Flushes one log in the background, one flush at a time: the next flush covers everything that is appended while one
 * runs. On a broker, acknowledgements wait for {@link TailCommits} instead, so a synced log is flushed only after a
 * roll. With {@code flush.ms} a timer flushes what has not been
 * flushed by then; it is set only while there are such records. Owned by the log's shard.
 */
public final class GroupCommit {
    /** The delay in milliseconds before a retry when the I/O executor has rejected a flush. */
    static final long RETRY_MS = 10;

    /** The maximal delay of a timer in milliseconds; for a longer one it is set again. */
    private static final long MAX_TIMER_MS = 86_400_000;

    /** How many segments a leader may close during one long flush. */
    static final int MAX_ROLLS = 2_048;

    /** The same while expired segments stay because they are not flushed. */
    static final int MAX_ROLLS_BEYOND_RETENTION = 4 * LogFlush.MIN_SEGMENTS_FOR_BULK_SYNC;

    private final PartitionLog log;
    private final Shard shard;
    private final Executor io;
    private final LongConsumer onFlushed;
    private final Runnable onFailed;
    private final LongUnaryOperator untilCheckMs;
    private Shard.@Nullable Timer timer;

    /** Sets the pace of rolls. It stays during the first slice of a flush that follows directly. */
    private @Nullable SlicedFlush sliced;

    private boolean running;
    private boolean retrying;
    private @Nullable Runnable whenStopped;

    /**
     * @param io runs the flushes; if it rejects one, the flush is retried after the next append or a little later
     * @param onFlushed called on the shard with the recovery point after each successful flush
     * @param onFailed called on the shard when a flush has failed, which has taken the log offline
     * @param untilCheckMs maps the time in milliseconds that records may stay unflushed to the delay of the timer,
     *     which may be longer
     */
    public GroupCommit(PartitionLog log, Shard shard, Executor io, LongConsumer onFlushed,
            Runnable onFailed, LongUnaryOperator untilCheckMs) {
        this.log = log;
        this.shard = shard;
        this.io = io;
        this.onFlushed = onFlushed;
        this.onFailed = onFailed;
        this.untilCheckMs = untilCheckMs;
    }

    /** Starts a flush if one is due and none runs, or sets a timer for it; called after each write. */
    public void flushIfDue() {
        if (running || whenStopped != null)
            return;
        long inMs = log.flushing().dueInMs();
        if (inMs == 0)
            flush();
        else if (log.flushing().lacksMarker())
            submit(log.flushing().prepareMarker());
        else if (inMs != LogFlushing.NEVER && timer == null)
            setTimer(inMs);
    }

    private void setTimer(long inMs) {
        timer = shard.schedule(untilCheckMs.applyAsLong(Math.min(inMs, MAX_TIMER_MS)), () -> {
            timer = null;
            flushIfDue();
        });
    }

    /** Applies a new configuration of the log, which may require an earlier flush. */
    public void reconfigured() {
        if (timer != null)
            timer.cancel();
        timer = null;
        flushIfDue();
    }

    /**
     * Starts no more flushes until {@link #resume}, and calls {@code whenStopped} when none runs. In that state the log
     * may be truncated, deleted, or handed over.
     *
     * @param whenStopped called on the shard, immediately if no flush runs
     */
    public void stop(Runnable whenStopped) {
        this.whenStopped = whenStopped;
        if (!running)
            whenStopped.run();
    }

    /**
     * Returns whether appends should wait, because they close segments faster than the disk flushes them. A follower
     * may close twice as many as a leader, so that the leader sets the pace if their disks are alike.
     */
    public boolean isOutpaced(boolean isLeader) {
        if (sliced == null || !running)
            return false;
        int quota = log.parts().retention().awaitsFlush() ? MAX_ROLLS_BEYOND_RETENTION : MAX_ROLLS;
        return sliced.isOutpaced(log.parts().unsynced().snapshotCount(), isLeader ? quota : 2 * quota);
    }

    /** Allows flushes again after {@link #stop}. */
    public void resume() {
        whenStopped = null;
        flushIfDue();
    }

    /** Starts a flush if none runs, even if none is due. */
    public void flush() {
        if (running || whenStopped != null || log.isOffline())
            return;
        try {
            submit(log.flushing().prepare());
        } catch (LogOfflineException failed) {
            // Timers and completed flushes also get here, and have no caller that could handle it.
            shard.execute(onFailed);
        }
    }

    private void submit(LogFlush flush) {
        running = true;
        try {
            io.execute(() -> run(flush));
        } catch (RejectedExecutionException busy) {
            log.flushing().cancelled(flush);
            running = false;
            retryLater();
        }
    }

    private void retryLater() {
        if (retrying)
            return;
        retrying = true;
        shard.schedule(RETRY_MS, () -> {
            retrying = false;
            flushIfDue();
        });
    }

    private void run(LogFlush flush) {
        Clock clock = log.owner().clock();
        long startMs = clock.monotonicMs();
        try {
            if (flush.runFirstSlice(TimeSlice.begin(clock)))
                shard.execute(() -> succeededAtOnce(flush));
            else
                shard.execute(() -> continueInSlices(flush, startMs));
        } catch (IOException e) {
            shard.execute(() -> failed(e));
        }
    }

    private void succeededAtOnce(LogFlush flush) {
        sliced = null;
        succeeded(flush);
    }

    private void continueInSlices(LogFlush flush, long startMs) {
        sliced = new SlicedFlush(flush, shard, io, log.owner().clock(), startMs, failure -> {
            if (failure == null)
                succeeded(flush);
            else
                failed(failure);
            if (!running)
                sliced = null;
        });
        sliced.start();
    }

    private void succeeded(LogFlush flush) {
        running = false;
        log.flushing().completed(flush);
        onFlushed.accept(log.recoveryPoint());
        if (whenStopped == null)
            flushIfDue();
        else
            whenStopped.run();
    }

    private void failed(IOException cause) {
        running = false;
        log.flushFailed(cause);
        onFailed.run();
        if (whenStopped != null)
            whenStopped.run();
    }
}
