package io.tidemark.broker.share.session;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Limits how many share sessions a broker has ({@code group.share.max.share.sessions}). Thread-safe. */
final class ShareSessionSlots {
    private final int max;
    private final AtomicInteger used = new AtomicInteger();
    private final AtomicLong ids = new AtomicLong();

    ShareSessionSlots(int max) {
        this.max = max;
    }

    boolean tryAcquire() {
        if (used.incrementAndGet() <= max)
            return true;
        used.decrementAndGet();
        return false;
    }

    void release() {
        used.decrementAndGet();
    }

    /** Returns a number that no session had before; never 0. */
    long nextId() {
        return ids.incrementAndGet();
    }
}
