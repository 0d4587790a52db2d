package io.tidemark.broker.http;

import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.port.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The replies with records that wait for their clients. Readers that take nothing could fill the listener's budget, but a
 * read can be repeated. So these replies are aborted when their memory is needed: any of them for a body other than that of
 * a read, and only stalled ones for another read. Owned by the event loop.
 */
final class ReadReplies {
    /** A reply is stalled once its client has taken nothing for this time. */
    static final int STALLED_MS = 2_000;

    private record WaitingReply(long bytes, long progressMs, Runnable abort) {}

    private final MemoryBudget budget;
    private final Clock clock;
    /** The one that has waited longest comes first. A connection has at most one. */
    private final SequencedMap<BodyBuffer, WaitingReply> replies = new LinkedHashMap<>();
    private final AtomicLong aborted = new AtomicLong();

    ReadReplies(MemoryBudget budget, Clock clock) {
        this.budget = budget;
        this.clock = clock;
    }

    /** Adds a reply that the budget counts. Its {@code abort} must release the buffer. */
    void add(BodyBuffer buffer, long bytes, Runnable abort) {
        replies.putLast(buffer, new WaitingReply(bytes, clock.monotonicMs(), abort));
    }

    void onProgress(BodyBuffer buffer) {
        WaitingReply reply = replies.get(buffer);
        if (reply != null)
            add(buffer, reply.bytes(), reply.abort());
    }

    void remove(BodyBuffer buffer) {
        replies.remove(buffer);
    }

    /** Returns whether the budget has these bytes left. It aborts replies only if that frees enough. */
    boolean makeRoom(long bytes, boolean isForRead) {
        long missingBytes = budget.usedBytes() + bytes - budget.limitBytes();
        if (missingBytes <= 0)
            return true;
        long latestProgressMs = clock.monotonicMs() - (isForRead ? STALLED_MS : 0);
        List<WaitingReply> oldest = new ArrayList<>();
        for (WaitingReply each : replies.values()) {
            if (missingBytes <= 0 || each.progressMs() > latestProgressMs)
                break;
            oldest.add(each);
            missingBytes -= each.bytes();
        }
        if (missingBytes > 0)
            return false;
        aborted.addAndGet(oldest.size());
        oldest.forEach(each -> each.abort().run());
        return true;
    }

    /** Safe on any thread. */
    long aborted() {
        return aborted.get();
    }
}
