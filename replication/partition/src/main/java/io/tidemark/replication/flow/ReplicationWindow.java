package io.tidemark.replication.flow;

import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The bytes that a leader has appended above its high watermark, and how many that may be: as many as its followers
 * have copied within the {@link WindowSpan}. What exceeds that counts as borrowed from the {@link SharedWindow}.
 * Owned by the shard.
 */
final class ReplicationWindow {
    /** The size of the window while nothing is replicated, so that a light writer never waits for other partitions. */
    static final long MIN_BYTES = 32L << 10;

    /** The largest window, borrowed bytes included: one of a follower's largest fetches in flight, and the next one. */
    static final long MAX_BYTES = 32L << 20;

    /** The most that light writers may append to a full window at once. */
    static final long MAX_RESERVE_BYTES = 128L << 10;

    /** The part of the replicated bytes that refills their reserve. */
    private static final int RESERVE_ONE_IN = 4;

    private final SharedWindow shared;
    private final BooleanSupplier isAwaitingTransfers;
    private final RecentBytes replicated;
    private long unreplicatedBytes;
    private long borrowedBytes;
    private long reserveBytes;

    /**
     * Half of the replicated bytes may be appended again however full the window is. So the backlog of an outage slows
     * writers down while it is copied, but does not stop them.
     */
    private long creditBytes;

    /** Null unless a write has passed at its deadline since the window last had room. */
    private @Nullable Overrun overrun;

    /** When the high watermark last advanced, or the log grew beyond it. */
    private long progressMs;

    ReplicationWindow(SharedWindow shared, BooleanSupplier isAwaitingTransfers) {
        this.shared = shared;
        this.isAwaitingTransfers = isAwaitingTransfers;
        replicated = new RecentBytes(shared.limits().windowMs(), shared.nowMs());
    }

    long unreplicatedBytes() {
        return unreplicatedBytes;
    }

    long progressMs() {
        return progressMs;
    }

    /** Returns whether a batch can be appended without borrowing. */
    boolean fits(int bytes) {
        long total = unreplicatedBytes + bytes;
        return total <= MIN_BYTES || bytes <= creditBytes || total <= size(shared.nowMs());
    }

    boolean isOverfull() {
        return unreplicatedBytes > size(shared.nowMs());
    }

    /** Takes room from the reserve for light writers, if that has enough. */
    boolean tryTakeReserve(long bytes) {
        if (bytes > reserveBytes)
            return false;
        reserveBytes -= bytes;
        return true;
    }

    boolean mayBorrow() {
        return unreplicatedBytes < MAX_BYTES && !isOverrun() && !isStalled(shared.nowMs());
    }

    /** Called before the append of a write that passes at its deadline. */
    void markOverrun() {
        if (!isOverrun())
            overrun = new Overrun(shared.nowMs());
    }

    /** Returns whether it is still overfull after a write has passed at its deadline. */
    boolean isOverrun() {
        return overrun != null && isOverfull();
    }

    /** Returns whether it is overrun by so much that a write with acks=all would probably time out behind the backlog. */
    boolean isFarAhead() {
        return overrun != null && isOverfull() && overrun.isTooSlowFor(unreplicatedBytes, shared.nowMs());
    }

    /** Returns whether replication has stopped, rather than being slow. */
    boolean isStalled(long nowMs) {
        return unreplicatedBytes > 0 && nowMs - progressMs >= shared.limits().stallMs()
                && !isAwaitingTransfers.getAsBoolean();
    }

    private long size(long nowMs) {
        return Math.min(MAX_BYTES, MIN_BYTES + shared.span().scale(replicated.get(nowMs), nowMs));
    }

    void appended(int bytes) {
        long nowMs = shared.nowMs();
        if (unreplicatedBytes == 0)
            progressMs = nowMs;
        unreplicatedBytes += bytes;
        creditBytes = Math.max(0, creditBytes - bytes);
        updateBorrowed(nowMs);
    }

    /**
     * Counts an advance of the high watermark. All unreplicated records are taken to be equally large, which needs no
     * memory for each batch, and leaves no error once the followers have caught up.
     *
     * @param records how far it has advanced
     * @param remainingRecords how far it is below the log end offset now
     */
    void replicated(long records, long remainingRecords) {
        long nowMs = shared.nowMs();
        long bytes = (long) (unreplicatedBytes * (records / (double) (records + remainingRecords)));
        unreplicatedBytes -= bytes;
        reserveBytes = Math.min(reserveBytes + bytes / RESERVE_ONE_IN, MAX_RESERVE_BYTES);
        creditBytes = Math.min(creditBytes + bytes / 2, Math.min(unreplicatedBytes, MAX_BYTES));
        // Of an advance that took longer than the window's time, only a part was copied within that time.
        long windowMs = shared.limits().windowMs();
        long recentBytes = bytes * windowMs / Math.max(windowMs, nowMs - progressMs);
        progressMs = nowMs;
        replicated.add(recentBytes, nowMs);
        shared.span().replicated(bytes, nowMs);
        shared.replicated(recentBytes, nowMs);
        if (overrun != null && isOverfull())
            overrun.replicated(bytes);
        else
            overrun = null;
        updateBorrowed(nowMs);
    }

    /**
     * Settles with the shared window. A partition that is stalled or overrun, or that copies the backlog of an outage,
     * would keep other partitions waiting for long; it cannot borrow, and owes nothing.
     */
    void updateBorrowed(long nowMs) {
        boolean isExempt = unreplicatedBytes <= MIN_BYTES || unreplicatedBytes > 2 * MAX_BYTES
                || isOverrun() || isStalled(nowMs);
        long borrowed = isExempt ? 0 : Math.max(0, unreplicatedBytes - size(nowMs));
        shared.addLent(borrowed - borrowedBytes);
        borrowedBytes = borrowed;
    }

    /** Forgets the unreplicated bytes, because the replica no longer leads. */
    void clear() {
        unreplicatedBytes = 0;
        creditBytes = 0;
        reserveBytes = 0;
        overrun = null;
        updateBorrowed(shared.nowMs());
    }
}
