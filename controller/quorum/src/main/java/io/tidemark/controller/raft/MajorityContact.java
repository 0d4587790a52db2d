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
    private final Clock clock;
    private final Map<Integer, Long> responseMs = new ConcurrentHashMap<>();
    /** When the latest request was sent that each follower has accepted this leader for. */
    private final Map<Integer, Long> confirmedMs = new ConcurrentHashMap<>();
    private volatile long leadingSinceMs;

    MajorityContact(Clock clock) {
        this.clock = clock;
    }

    void onLeading() {
        leadingSinceMs = clock.monotonicMs();
        responseMs.clear();
        confirmedMs.clear();
    }

    /** @param isOfSameTerm false if the follower has a later leader */
    void onResponse(int follower, long tookMs, boolean isOfSameTerm) {
        long nowMs = clock.monotonicMs();
        responseMs.put(follower, nowMs);
        if (isOfSameTerm)
            confirmedMs.merge(follower, nowMs - Math.max(0, tookMs), Math::max);
    }

    /** Returns how long ago a majority of the voters last responded; the leader itself always counts. */
    long silentMs(int leader, Collection<Integer> voters) {
        return ageOfMajority(responseMs, leader, voters);
    }

    /** Returns how long ago a majority was last known to follow. Responses that are read after a pause prove nothing. */
    long unconfirmedMs(int leader, Collection<Integer> voters) {
        return ageOfMajority(confirmedMs, leader, voters);
    }

    private long ageOfMajority(Map<Integer, Long> timesMs, int leader, Collection<Integer> voters) {
        long nowMs = clock.monotonicMs();
        int dispensable = Math.max(0, voters.size() - 1) / 2;
        return nowMs - voters.stream().filter(each -> each != leader)
                .mapToLong(each -> timesMs.getOrDefault(each, leadingSinceMs))
                .sorted().skip(dispensable).findFirst().orElse(nowMs);
    }
}
