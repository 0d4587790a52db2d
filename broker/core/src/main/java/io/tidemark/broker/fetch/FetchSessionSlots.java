package io.tidemark.broker.fetch;

import io.tidemark.common.port.Randomness;
import java.util.concurrent.atomic.AtomicInteger;

/** Limits the number of fetch sessions on a broker, and assigns their ids. Safe on any thread. */
public final class FetchSessionSlots {
    private final int maxSessions;
    private final AtomicInteger taken = new AtomicInteger();
    private final AtomicInteger lastId;

    /** @param maxSessions {@code max.incremental.fetch.session.cache.slots} */
    public FetchSessionSlots(int maxSessions, Randomness randomness) {
        this.maxSessions = maxSessions;
        lastId = new AtomicInteger((int) randomness.nextLong() & Integer.MAX_VALUE);
    }

    boolean tryAcquire() {
        if (taken.incrementAndGet() <= maxSessions)
            return true;
        taken.decrementAndGet();
        return false;
    }

    void release() {
        taken.decrementAndGet();
    }

    /**
     * Returns the next session id, from 1. The first id is random, so that ids from before a restart are not valid
     * after it.
     */
    int nextId() {
        return lastId.updateAndGet(last -> last == Integer.MAX_VALUE ? 1 : last + 1);
    }
}
