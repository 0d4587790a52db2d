package io.tidemark.replication.flow;

import io.tidemark.replication.replica.DiskShare;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds back the writes to one partition while its {@link ReplicationWindow} is full, or while they are ahead of the
 * rate that its disk or the {@link CatchUpPace} allows, and releases them in turns. It outlasts the replica's
 * roles. Owned by the shard.
 *
 * <p>A write has no timeout here. Either the followers make room, or they leave the ISR, or the replica stops
 * committing; then all writes proceed, and the partition refuses those that it cannot take before their append. A
 * write with a {@linkplain IncomingWrite#deadlineMs deadline} waits beyond it only for the disk.
 */
public final class WriteGate {
    /** After releasing this many bytes, the shard serves its connections before it releases more. */
    static final long TURN_BYTES = 1L << 20;

    /** The shortest and the longest time between two looks for writes whose deadline has passed. */
    private static final long MIN_DEADLINE_CHECK_MS = 20;
    private static final long MAX_DEADLINE_CHECK_MS = 250;

    private final SharedWindow shared;
    private final BooleanSupplier isCommitting;
    private final LongSupplier diskDelayMs;
    private final LongSupplier neededSpanMs;
    private final ReplicationWindow window;
    private final HeldWrites held = new HeldWrites();
    private CatchUpPace.@Nullable Share catchUp;
    private int catchingUpFollowers;
    private boolean hasOverrun;
    private boolean isReleaseScheduled;
    private boolean isDeadlineCheckScheduled;

    /** When a write last found nothing waiting and nothing unreplicated. */
    private long busySinceMs;

    /**
     * @param isCommitting whether the replica leads, and its high watermark advances when its followers fetch
     * @param isAwaitingTransfers whether the followers that it waits for are busy copying, maybe other partitions
     * @param diskDelayMs for how long the leader's own disk takes no more of this partition
     * @param neededSpanMs the shortest {@link WindowSpan} that suits its followers
     */
    public WriteGate(SharedWindow shared, BooleanSupplier isCommitting, BooleanSupplier isAwaitingTransfers,
            LongSupplier diskDelayMs, LongSupplier neededSpanMs) {
        this.neededSpanMs = neededSpanMs;
        this.diskDelayMs = diskDelayMs;
        this.shared = shared;
        busySinceMs = shared.nowMs();
        this.isCommitting = isCommitting;
        window = new ReplicationWindow(shared, isAwaitingTransfers);
    }

    /** Lets a write proceed, now or later. */
    public void admit(IncomingWrite write) {
        if (write.heldMs() > 0) {
            held.countEarlierWait(write, shared.nowMs());
            shared.markSaturated();
        }
        if (held.isEmpty() && window.unreplicatedBytes() == 0)
            busySinceMs = shared.nowMs();
        if (held.isEmpty() && isWithinRates() && mayPass(write)) {
            write.proceed();
            return;
        }
        boolean isNext = !held.hasWriteOf(write.connection());
        boolean isDue = isDue(write);
        // A flood of due writes passes anyway, and would leave light writers nothing of the reserve.
        if (isNext && !(isDue && window.isOverrun()) && tryTakeReserve(write)) {
            finish(write);
        } else if (isNext && isDue) {
            overrun(write);
        } else {
            held.add(write, shared.nowMs());
            shared.markSaturated();
            releaseSoon();
        }
    }

    /**
     * Lets a write pass the backlog of other connections if the reserve has room. With acks=all it still waits for the
     * records in the window, so it also keeps the windows short.
     */
    private boolean tryTakeReserve(IncomingWrite write) {
        long nowMs = shared.nowMs();
        if (write.awaitsReplication() && hasLastingBacklog())
            shared.span().markContended(nowMs);
        boolean mayOvertake = !write.awaitsReplication() || shared.span().isContended(nowMs);
        return mayOvertake && !wouldTimeOut(write) && isWithinRates() && window.tryTakeReserve(write.bytes());
    }

    private boolean isDue(IncomingWrite write) {
        return write.deadlineMs() <= shared.nowMs() && diskDelayMs.getAsLong() == 0;
    }

    /** Such a write had better wait here, where it is dropped if its client gives up. */
    private boolean wouldTimeOut(IncomingWrite write) {
        return window.isFarAhead() && write.risksDuplicate();
    }

    private boolean hasLastingBacklog() {
        return !held.isEmpty() && shared.nowMs() - busySinceMs >= shared.limits().windowMs();
    }

    private boolean isWithinRates() {
        return rateDelayMs() == 0;
    }

    /** Returns when to ask again whether the rates allow an append; 0 if they do now. */
    private long rateDelayMs() {
        long diskMs = diskDelayMs.getAsLong();
        return catchUp == null ? diskMs
                : Math.max(diskMs, Math.min(catchUp.delayMs(), DiskShare.MAX_DELAY_MS));
    }

    private boolean mayPass(IncomingWrite write) {
        return (window.fits(write.bytes()) && !wouldTimeOut(write))
                || (window.mayBorrow() && shared.isAvailable())
                || !isCommitting.getAsBoolean() || isExempt(write);
    }

    /** Writers with acks=1 wait for followers that copy, but not for one that has stopped. */
    private boolean isExempt(IncomingWrite write) {
        return !write.awaitsReplication() && window.isStalled(shared.nowMs());
    }

    public boolean isHolding() {
        return !held.isEmpty();
    }

    /** Returns whether the followers are behind by more than the time of one window, or would be without this gate. */
    public boolean hasBacklog() {
        return isHolding() || window.isOverfull();
    }

    /** As {@link BackpressureView#hasOverrun}. */
    public boolean hasOverrun() {
        return hasOverrun;
    }

    /** Returns since when the oldest unreplicated records have waited without any progress. */
    public long progressMs() {
        return window.progressMs();
    }

    public BackpressureView view() {
        return held.view(window.unreplicatedBytes(), catchUp != null && catchUp.isPaced(), hasOverrun,
                shared.nowMs());
    }

    // ---- events of the leader

    /** Counts an append of any origin. */
    public void appended(int bytes) {
        window.appended(bytes);
        if (catchUp != null)
            catchUp.appended((long) bytes * catchingUpFollowers);
    }

    /** Sets the number of followers outside the ISR that writers may be slowed down for. */
    public void setCatchingUp(int followers) {
        catchingUpFollowers = followers;
        if (followers == 0)
            catchUp = null;
        else if (catchUp == null)
            catchUp = shared.newCatchUpShare();
    }

    /** Counts records that one of those followers was sent. */
    public void sentToCatchUp(int bytes) {
        if (catchUp != null)
            catchUp.copied(bytes);
    }

    /** As {@link ReplicationWindow#replicated}. */
    public void replicated(long records, long remainingRecords) {
        if (!held.isEmpty() && shared.span().isContended(shared.nowMs()))
            shared.span().markBacklog(neededSpanMs.getAsLong());
        window.replicated(records, remainingRecords);
        hasOverrun &= remainingRecords > 0;
        releaseSoon();
    }

    /** Called periodically, and when the ISR has changed. Releases the writes that wait for nothing. */
    public void recheck() {
        if (window.unreplicatedBytes() > 0)
            window.updateBorrowed(shared.nowMs());
        if (held.isEmpty())
            return;
        shared.markSaturated();
        shared.shard().execute(() -> {
            boolean isStalled = window.isStalled(shared.nowMs()) && isWithinRates();
            held.removeAll(each -> each.isAbandoned() || (isStalled && !each.awaitsReplication()),
                    shared.nowMs()).forEach(WriteGate::finish);
            if (hasLastingBacklog() && isWithinRates() && !window.isFarAhead())
                releaseLightWriters();
            releaseSoon();
        });
    }

    /** Called when the replica has stopped leading. */
    public void reset() {
        window.clear();
        hasOverrun = false;
        setCatchingUp(0);
        shared.stopAwaiting(this);
        releaseSoon();
    }

    // ---- releasing

    /** Releases in a later turn, so that the fetch that has made room is answered first. */
    private void releaseSoon() {
        checkDeadlinesSoon();
        if (isReleaseScheduled || held.isEmpty())
            return;
        isReleaseScheduled = true;
        shared.shard().schedule(rateDelayMs(), this::release);
    }

    private void release() {
        isReleaseScheduled = false;
        long bytes = 0;
        for (IncomingWrite next = held.first(); next != null && bytes < TURN_BYTES; next = held.first()) {
            if (!isWithinRates())
                break;
            if (!mayPass(next)) {
                if (window.mayBorrow())
                    shared.await(this);
                return;
            }
            bytes += releaseFirst();
        }
        releaseSoon();
    }

    private void checkDeadlinesSoon() {
        if (isDeadlineCheckScheduled || held.nextDueMs() == IncomingWrite.NO_DEADLINE)
            return;
        isDeadlineCheckScheduled = true;
        long delayMs = Math.max(held.nextDueMs() - shared.nowMs(), diskDelayMs.getAsLong());
        shared.shard().schedule(Math.clamp(delayMs, MIN_DEADLINE_CHECK_MS, MAX_DEADLINE_CHECK_MS), () -> {
            isDeadlineCheckScheduled = false;
            if (diskDelayMs.getAsLong() == 0)
                held.removeDue(shared.nowMs()).forEach(this::overrun);
            releaseSoon();
        });
    }

    /** A steady writer that had to queue once would always have a write in the queue, and never overtake again. */
    private void releaseLightWriters() {
        Map<Object, Long> light = held.lightBacklogs();
        if (light.isEmpty())
            return;
        shared.span().markContended(shared.nowMs());
        light.values().removeIf(bytes -> !window.tryTakeReserve(bytes));
        held.removeAll(each -> light.containsKey(each.connection()), shared.nowMs())
                .forEach(WriteGate::finish);
    }

    /** Takes this partition's turn at the shared window, and returns the bytes that it has released. */
    int borrow() {
        if (held.isEmpty() || !window.mayBorrow())
            return 0;
        if (!isWithinRates()) {
            releaseSoon();
            return 0;
        }
        int bytes = releaseFirst();
        if (!held.isEmpty())
            shared.await(this);
        releaseSoon();
        return bytes;
    }

    private int releaseFirst() {
        IncomingWrite write = held.removeFirst(shared.nowMs());
        int bytes = write.bytes();
        finish(write);
        return bytes;
    }

    private void overrun(IncomingWrite due) {
        hasOverrun = true;
        window.markOverrun();
        finish(due);
    }

    private static void finish(IncomingWrite write) {
        if (write.isAbandoned())
            write.drop();
        else
            write.proceed();
    }
}
