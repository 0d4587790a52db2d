package io.tidemark.replication.flow;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.replica.ReplicationLimits;
import java.util.LinkedHashSet;
import java.util.SequencedSet;

/**
 * The bytes that the partitions of a shard may append beyond their own windows. A partition borrows them when its load
 * starts or grows, or for a batch that is larger than its window. If each had such an allowance of its own, a thousand
 * partitions could run a thousand times as far ahead of the same follower. Partitions that wait take turns, with one
 * batch each. Owned by the shard.
 */
public final class SharedWindow {
    /** The size of all shards' windows together while nothing is replicated. */
    static final long MIN_BYTES = 4L << 20;

    /**
     * The part of that which remains when writers have been held back for some time. The rate is known by then, and more
     * would only be a queue of seconds on a slow link.
     */
    private static final int SATURATED_ONE_IN = 4;

    private final Shard shard;
    private final Clock clock;
    private final ReplicationLimits limits;
    private final long minBytes;
    private final RecentBytes replicated;
    private final CatchUpPace catchUpPace;

    /** At most one entry for each partition of the shard. */
    private final SequencedSet<WriteGate> waiting = new LinkedHashSet<>();
    private long lentBytes;
    private long saturatedSinceMs;
    private long saturatedUntilMs = Long.MIN_VALUE;
    private boolean isLendingScheduled;

    public SharedWindow(Shard shard, Clock clock, ReplicationLimits limits) {
        this.shard = shard;
        this.clock = clock;
        this.limits = limits;
        minBytes = MIN_BYTES / limits.shards();
        replicated = new RecentBytes(limits.windowMs(), nowMs());
        catchUpPace = new CatchUpPace(this, limits, nowMs());
    }

    /** Returns whether any partition of the shard has held back a write in the last few seconds. */
    public boolean isSaturated() {
        return nowMs() < saturatedUntilMs;
    }

    /** Returns whether writes have been held back for longer than a single burst causes. */
    public boolean isSteadilySaturated() {
        return isSaturated() && nowMs() - saturatedSinceMs >= 2 * limits.stallMs();
    }

    void markSaturated() {
        if (!isSaturated())
            saturatedSinceMs = nowMs();
        saturatedUntilMs = nowMs() + limits.stallMs();
    }

    /** Returns whether a partition may borrow without waiting for its turn. */
    boolean isAvailable() {
        return waiting.isEmpty() && hasRoom();
    }

    private boolean hasRoom() {
        long leastBytes = minBytes / SATURATED_ONE_IN;
        if (lentBytes < leastBytes)
            return true;
        long nowMs = nowMs();
        boolean isRateKnown = nowMs < saturatedUntilMs && nowMs - saturatedSinceMs >= limits.windowMs();
        return lentBytes < (isRateKnown ? leastBytes : minBytes) + replicated.get(nowMs);
    }

    /** Calls {@link WriteGate#borrow} when it is the gate's turn. A gate that waits already keeps its place. */
    void await(WriteGate gate) {
        waiting.add(gate);
        lendSoon();
    }

    void stopAwaiting(WriteGate gate) {
        waiting.remove(gate);
    }

    /** Counts borrowed bytes; a negative number returns them. */
    void addLent(long bytes) {
        lentBytes += bytes;
        lendSoon();
    }

    void replicated(long bytes, long nowMs) {
        replicated.add(bytes, nowMs);
    }

    private void lendSoon() {
        if (isLendingScheduled || waiting.isEmpty() || !hasRoom())
            return;
        isLendingScheduled = true;
        shard.schedule(0, this::lend);
    }

    private void lend() {
        long bytes = 0;
        while (bytes < WriteGate.TURN_BYTES && !waiting.isEmpty() && hasRoom())
            bytes += waiting.removeFirst().borrow();
        isLendingScheduled = false;
        lendSoon();
    }

    CatchUpPace.Share newCatchUpShare() {
        return catchUpPace.new Share();
    }

    Shard shard() {
        return shard;
    }

    ReplicationLimits limits() {
        return limits;
    }

    long nowMs() {
        return clock.monotonicMs();
    }
}
