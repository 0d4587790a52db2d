package io.tidemark.controller.raft;

import io.tidemark.common.port.Clock;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks whether a leader still gets responses from a majority. One that does not is probably cut off, and misses the
 * brokers' heartbeats for the same reason. It must not fence them: those entries would make its log the longest, so it
 * would be elected again and commit them when the network is back. Safe on any thread; one entry for each follower of
 * the term.
 */
final class MajorityContact {
    /** The delay of heartbeats that is assumed without a majority. The leader steps down before such a session ends. */
    static final int HEARTBEAT_DELAY_MS = 3_000;

    private final Clock clock;
    private final Map<Integer, Long> responseMs = new ConcurrentHashMap<>();
    private volatile long leadingSinceMs;

    MajorityContact(Clock clock) {
        this.clock = clock;
    }

    void onLeading() {
        leadingSinceMs = clock.monotonicMs();
        responseMs.clear();
    }

    void onResponse(int follower) {
        responseMs.put(follower, clock.monotonicMs());
    }

    /** Returns 0 if a majority of the voters has responded within the time; the leader itself always counts. */
    int heartbeatDelayMs(int leader, Collection<Integer> voters, long withinMs) {
        return silentMs(leader, voters) > withinMs ? HEARTBEAT_DELAY_MS : 0;
    }

    /** Returns how long ago a majority of the voters last responded; the leader itself always counts. */
    long silentMs(int leader, Collection<Integer> voters) {
        long nowMs = clock.monotonicMs();
        int dispensable = Math.max(0, voters.size() - 1) / 2;
        return nowMs - voters.stream().filter(each -> each != leader)
                .mapToLong(each -> responseMs.getOrDefault(each, leadingSinceMs))
                .sorted().skip(dispensable).findFirst().orElse(nowMs);
    }
}
