package io.tidemark.broker.fetch;

import io.tidemark.common.port.Randomness;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Limits the number of fetch sessions on a broker, and assigns their ids. Followers have slots of their own, which
 * consumers cannot take. Safe on any thread.
 */
public final class FetchSessionSlots {
    /** Enough for three connections from each of 32 shards of 40 other brokers. */
    private static final int MIN_FOLLOWER_SESSIONS = 4_096;

    private final int maxSessions;
    private final AtomicInteger ofConsumers = new AtomicInteger();
    private final AtomicInteger ofFollowers = new AtomicInteger();
    private final AtomicInteger lastId;

    /** @param maxSessions {@code max.incremental.fetch.session.cache.slots} */
    public FetchSessionSlots(int maxSessions, Randomness randomness) {
        this.maxSessions = maxSessions;
        lastId = new AtomicInteger((int) randomness.nextLong() & Integer.MAX_VALUE);
    }

    boolean tryAcquire(boolean isFollower) {
        AtomicInteger taken = isFollower ? ofFollowers : ofConsumers;
        if (taken.incrementAndGet() <= (isFollower ? Math.max(maxSessions, MIN_FOLLOWER_SESSIONS)
                : maxSessions))
            return true;
        taken.decrementAndGet();
        return false;
    }

    void release(boolean isFollower) {
        (isFollower ? ofFollowers : ofConsumers).decrementAndGet();
    }

    /**
     * Returns the next session id, from 1. The first id is random, so that ids from before a restart are not valid
     * after it.
     */
    int nextId() {
        return lastId.updateAndGet(last -> last == Integer.MAX_VALUE ? 1 : last + 1);
    }
}
