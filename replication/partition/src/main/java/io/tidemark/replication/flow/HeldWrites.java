package io.tidemark.replication.flow;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The writes that a partition holds back, oldest first, and their statistics. The broker's memory for requests bounds
 * their number. Owned by the shard.
 */
final class HeldWrites {
    /** For how long after the last held write the partition is still reported as holding writers back. */
    static final long ACTIVE_MS = 5_000;

    private final ArrayDeque<IncomingWrite> writes = new ArrayDeque<>(0);
    private long heldMs;
    private long countedMs;
    private long activeUntilMs = Long.MIN_VALUE;

    /** The candidate of a majority vote by bytes, and its lead. The lead is limited, so that the past fades. */
    private String heaviestWriter = "";
    private long leadBytes;

    boolean isEmpty() {
        return writes.isEmpty();
    }

    @Nullable
    IncomingWrite first() {
        return writes.peekFirst();
    }

    void add(IncomingWrite write, long nowMs) {
        countTime(nowMs);
        if (nowMs >= activeUntilMs)
            leadBytes = 0;
        vote(write.writer(), write.bytes());
        writes.add(write);
    }

    IncomingWrite removeFirst(long nowMs) {
        countTime(nowMs);
        return writes.removeFirst();
    }

    List<IncomingWrite> removeAll(Predicate<IncomingWrite> which, long nowMs) {
        countTime(nowMs);
        List<IncomingWrite> removed = new ArrayList<>(0);
        writes.removeIf(each -> which.test(each) && removed.add(each));
        return removed;
    }

    private void vote(String writer, int bytes) {
        leadBytes += writer.equals(heaviestWriter) ? bytes : -bytes;
        if (leadBytes < 0)
            heaviestWriter = writer;
        leadBytes = Math.min(Math.abs(leadBytes), ReplicationWindow.MAX_BYTES);
    }

    private void countTime(long nowMs) {
        if (!writes.isEmpty()) {
            heldMs += nowMs - countedMs;
            activeUntilMs = nowMs + ACTIVE_MS;
        }
        countedMs = nowMs;
    }

    BackpressureView view(long unreplicatedBytes, boolean isPaced, long nowMs) {
        countTime(nowMs);
        boolean isActive = nowMs < activeUntilMs;
        return new BackpressureView(unreplicatedBytes, writes.size(), heldMs, isActive,
                isActive ? heaviestWriter : "", isPaced);
    }
}
