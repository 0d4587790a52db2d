package io.tidemark.replication.flow;

import io.tidemark.replication.replica.ReplicationLimits;
import java.util.function.BooleanSupplier;

/**
 * The bytes that a leader has appended above its high watermark, and how many writes with acks=all may make them: as many
 * as its followers have copied within {@link ReplicationLimits#windowMs}. What exceeds that counts as borrowed from the
 * {@link SharedWindow}. Owned by the shard.
 */
final class ReplicationWindow {
    /** The size of the window while nothing is replicated, so that a light writer never waits for other partitions. */
    static final long MIN_BYTES = 32L << 10;

    /** The largest window, borrowed bytes included: one of a follower's largest fetches in flight, and the next one. */
    static final long MAX_BYTES = 32L << 20;

    private static final int WINDOWS_PER_SUSTAINED_PERIOD = 20;

    private final SharedWindow shared;
    private final BooleanSupplier isAwaitingTransfers;
    private final RecentBytes replicated;

    /** The same over a longer time: one large fetch can make the followers seem several times as fast as they are. */
    private final RecentBytes sustained;

    private long unreplicatedBytes;
    private long borrowedBytes;

    /**
     * Half of the replicated bytes may be appended again however full the window is. So the backlog of an outage slows
     * writers down while it is copied, but does not stop them.
     */
    private long creditBytes;

    /** Whether a write with acks 0 or 1 has been appended without room since the window last had some. */
    private boolean wasBypassed;

    /** When the high watermark last advanced, or the log grew beyond it. */
    private long progressMs;

    ReplicationWindow(SharedWindow shared, BooleanSupplier isAwaitingTransfers) {
        this.shared = shared;
        this.isAwaitingTransfers = isAwaitingTransfers;
        replicated = new RecentBytes(shared.limits().windowMs(), shared.nowMs());
        sustained = new RecentBytes(WINDOWS_PER_SUSTAINED_PERIOD * shared.limits().windowMs(),
                shared.nowMs());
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
        return total <= MIN_BYTES || total <= size(shared.nowMs());
    }

    /** Returns whether a batch may join a backlog: it has credit, and the followers get to it before its deadline. */
    boolean hasCreditFor(int bytes, long deadlineMs) {
        if (bytes > creditBytes)
            return false;
        long nowMs = shared.nowMs();
        double bytesPerMs = Math.min((double) replicated.get(nowMs),
                sustained.get(nowMs) / (double) WINDOWS_PER_SUSTAINED_PERIOD)
                / shared.limits().windowMs();
        return unreplicatedBytes <= bytesPerMs * (deadlineMs - nowMs);
    }

    void spendCredit(int bytes) {
        creditBytes = Math.max(0, creditBytes - bytes);
    }

    /** Called before the append of a write that does not wait for the window. */
    void bypass(int bytes) {
        wasBypassed = wasBypassed || !fits(bytes);
    }

    /** Returns whether the followers need more than a quarter of the window's time for what is unreplicated. */
    boolean hasQueue() {
        return unreplicatedBytes > replicated.get(shared.nowMs()) / 4;
    }

    private boolean isOverfull() {
        return unreplicatedBytes > size(shared.nowMs());
    }

    boolean mayBorrow() {
        return unreplicatedBytes < MAX_BYTES && !isOutrun() && !isStalled(shared.nowMs());
    }

    /** Returns whether writers with acks 0 or 1 are further ahead of the followers than the window allows. */
    private boolean isOutrun() {
        return wasBypassed && isOverfull();
    }

    /** Returns whether replication has stopped, rather than being slow. */
    private boolean isStalled(long nowMs) {
        return unreplicatedBytes > 0 && nowMs - progressMs >= shared.limits().stallMs()
                && !isAwaitingTransfers.getAsBoolean();
    }

    private long size(long nowMs) {
        return Math.min(MAX_BYTES, MIN_BYTES + replicated.get(nowMs));
    }

    void appended(int bytes) {
        long nowMs = shared.nowMs();
        if (unreplicatedBytes == 0)
            progressMs = nowMs;
        unreplicatedBytes += bytes;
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
        creditBytes = Math.min(creditBytes + bytes / 2, Math.min(unreplicatedBytes, MAX_BYTES));
        // Of an advance that took longer than the window's time, only a part was copied within that time.
        long windowMs = shared.limits().windowMs();
        long recentBytes = bytes * windowMs / Math.max(windowMs, nowMs - progressMs);
        progressMs = nowMs;
        replicated.add(recentBytes, nowMs);
        sustained.add(bytes, nowMs);
        shared.replicated(recentBytes, nowMs);
        wasBypassed = isOutrun();
        updateBorrowed(nowMs);
    }

    /**
     * Settles with the shared window. A partition that is stalled or outrun, or that copies the backlog of an outage,
     * would keep other partitions waiting for long; it cannot borrow, and owes nothing.
     */
    void updateBorrowed(long nowMs) {
        boolean isExempt = unreplicatedBytes <= MIN_BYTES || unreplicatedBytes > 2 * MAX_BYTES
                || isOutrun() || isStalled(nowMs);
        long borrowed = isExempt ? 0 : Math.max(0, unreplicatedBytes - size(nowMs));
        shared.addLent(borrowed - borrowedBytes);
        borrowedBytes = borrowed;
    }

    /** Forgets the unreplicated bytes, because the replica no longer leads. */
    void clear() {
        unreplicatedBytes = 0;
        creditBytes = 0;
        wasBypassed = false;
        updateBorrowed(shared.nowMs());
    }
}
