package io.tidemark.replication.replica;

import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.log.LogRestoration;
import io.tidemark.replication.log.LogRestoration.BatchStart;
import io.tidemark.replication.log.LogRestoration.Expected;
import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.Damage;
import io.tidemark.replication.repair.DamagedRange;
import io.tidemark.replication.repair.RepairOutcome;
import io.tidemark.replication.repair.ScrubPass;
import io.tidemark.replication.repair.SegmentScan;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the closed segments of a replica's log from the disk, and has the damage repaired that it finds. It uses at
 * most one I/O thread at a time, reads 1 MiB at once, and may run beside every other job but a truncation. Owned by the
 * shard.
 */
public final class ReplicaScrubbing implements LogJob {
    private static final int PIECE_BYTES = BatchScanner.WHOLE_WINDOW_BYTES;

    private final JobContext context;
    private final LocalReplica local;
    private final Consumer<LogOfflineException> onFailure;
    private @Nullable ScrubPass pass;
    private @Nullable SegmentScan scan;
    private Runnable whenEnded = () -> {};
    private final List<Runnable> whenPaused = new ArrayList<>(0);

    /** Whether an I/O thread reads. */
    private boolean working;

    /**
     * Whether it waits for a repair or for the throttle. A pause ends that at once: what is awaited is ignored then.
     */
    private boolean isWaiting;
    private int waits;
    private boolean isPaused;
    private boolean isCancelled;
    private boolean isStopped;

    /** The offset from which on segments are still to be read. */
    private long nextOffset;

    /** The place that was repaired last: if it is damaged again, it is passed over. */
    private long repairedOffset;

    /** @param onFailure called on the shard when the disk under the log has failed */
    ReplicaScrubbing(JobContext context, LocalReplica local, Consumer<LogOfflineException> onFailure) {
        this.context = context;
        this.local = local;
        this.onFailure = onFailure;
    }

    /** Whether there is anything to read. */
    public boolean isNeeded() {
        return !isStopped && pass == null && !local.log().isOffline()
                && new LogRestoration(local.log()).hasClosedSegment();
    }

    /** Reads all closed segments once; {@code then} runs in any case. */
    public void begin(ScrubPass scrubPass, Runnable then) {
        if (!isNeeded()) {
            then.run();
            return;
        }
        pass = scrubPass;
        whenEnded = then;
        nextOffset = 0;
        repairedOffset = -1;
        isCancelled = false;
        step();
    }

    /** Ends the scrub early. */
    public void cancel() {
        isCancelled = true;
        endWait();
        step();
    }

    /** Returns a task that continues the scrub, unless the wait has been ended before. */
    private Runnable waitFor(Runnable then) {
        isWaiting = true;
        int wait = waits;
        return () -> {
            if (wait != waits)
                return;
            endWait();
            then.run();
        };
    }

    private void endWait() {
        waits++;
        isWaiting = false;
    }

    @Override
    public void pause(Runnable then) {
        isPaused = true;
        endWait();
        if (working)
            whenPaused.add(then);
        else
            closeScan(then);
    }

    @Override
    public void resume() {
        isPaused = false;
        step();
    }

    @Override
    public void stop(boolean isRemoved, Runnable whenStopped) {
        isStopped = true;
        pause(() -> {
            end();
            whenStopped.run();
        });
    }

    // ---- steps

    private void step() {
        ScrubPass now = pass;
        if (now == null || working || isWaiting || isPaused)
            return;
        if (local.log().isOffline() || isCancelled) {
            closeScan(this::end);
            return;
        }
        try {
            SegmentScan current = scan == null ? nextSegment(now) : scan;
            scan = current;
            if (current == null)
                end();
            else
                read(now, current);
        } catch (LogOfflineException e) {
            onFailure.accept(e);
            end();
        }
    }

    private @Nullable SegmentScan nextSegment(ScrubPass now) {
        Expected next = new LogRestoration(local.log()).nextClosed(nextOffset);
        if (next == null)
            return null;
        nextOffset = next.segment().baseOffset();
        return new SegmentScan(next, new BatchStart(0, nextOffset), true, now.window());
    }

    private void read(ScrubPass now, SegmentScan current) {
        long waitMs = now.waitMs();
        if (waitMs > 0) {
            context.shard().schedule(waitMs, waitFor(this::step));
            return;
        }
        int before = current.position();
        @Nullable
        DamagedRange[] found = {null};
        working = true;
        local.afterReaders(() -> found[0] = current.step(PIECE_BYTES), failure -> returned(() -> {
            now.read(Math.max(0, current.position() - before));
            if (found[0] != null)
                repair(now, current, found[0]);
            else if (current.isAtEnd() || failure != null)
                finishSegment(current);
            else
                step();
        }));
    }

    private void returned(Runnable then) {
        working = false;
        if (!isPaused) {
            then.run();
            return;
        }
        List<Runnable> waited = List.copyOf(whenPaused);
        whenPaused.clear();
        closeScan(() -> waited.forEach(Runnable::run));
    }

    private void finishSegment(SegmentScan current) {
        nextOffset = Math.max(nextOffset, current.expected().segment().endOffset());
        closeScan(this::step);
    }

    /** Waits for the repair, and reads the place again if it was successful. */
    private void repair(ScrubPass now, SegmentScan current, DamagedRange range) {
        Expected segment = current.expected();
        if (range.endOffset() <= local.log().logStartOffset() || range.firstOffset() == repairedOffset) {
            current.skip(range);
            step();
            return;
        }
        RepairOutcome[] result = {RepairOutcome.INTACT};
        Runnable then = waitFor(() -> {
            if (result[0] != RepairOutcome.INTACT)
                now.found(result[0]);
            repairedOffset = range.firstOffset();
            reopen(now, current, range);
        });
        local.repair().repair(
                new Damage(segment.file(), range.position(), range.firstOffset(), range.reason()),
                outcome -> {
                    result[0] = outcome;
                    then.run();
                });
    }

    /** Reads on from the damaged place, unless the segment is another one now. */
    private void reopen(ScrubPass now, SegmentScan before, DamagedRange range) {
        closeScan(() -> {
            Expected same = local.log().isOffline() ? null
                    : new LogRestoration(local.log()).nextClosed(nextOffset);
            if (same != null && same.segment().equals(before.expected().segment()))
                scan = new SegmentScan(same, new BatchStart(range.position(), range.firstOffset()), true,
                        now.window());
            step();
        });
    }

    private void closeScan(Runnable then) {
        SegmentScan open = scan;
        scan = null;
        if (open == null)
            then.run();
        else
            context.onIo(open::close, _ -> then.run());
    }

    private void end() {
        boolean wasRunning = pass != null;
        pass = null;
        if (wasRunning)
            whenEnded.run();
    }
}
