package io.tidemark.replication.isr;

import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The shortest time in which each broker has reported the records of a fetch response, which is at least its round-trip
 * time. All partitions of this broker count together, since a busy one has no small responses. Safe on any thread; one
 * entry for each broker.
 */
public final class FollowerDistances {
    /** An older time is replaced by the next one, since the broker may have moved. */
    static final long MAX_AGE_MS = 3_600_000;

    static final long UNKNOWN_MS = Integer.MAX_VALUE;

    private record ShortestTrip(long ms, long measuredMs) {
        boolean isReplacedBy(long otherMs, long nowMs) {
            return otherMs < ms || nowMs - measuredMs > MAX_AGE_MS;
        }
    }

    private final Map<Integer, ShortestTrip> trips = new ConcurrentSkipListMap<>();

    void add(int brokerId, long ms, long nowMs) {
        ShortestTrip known = trips.get(brokerId);
        if (known == null || known.isReplacedBy(ms, nowMs))
            trips.merge(brokerId, new ShortestTrip(ms, nowMs),
                    (old, next) -> old.isReplacedBy(ms, nowMs) ? next : old);
    }

    long roundTripMs(int brokerId) {
        ShortestTrip known = trips.get(brokerId);
        return known == null ? UNKNOWN_MS : known.ms;
    }
}
