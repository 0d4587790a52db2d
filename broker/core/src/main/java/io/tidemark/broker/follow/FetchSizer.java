package io.tidemark.broker.follow;

import io.tidemark.common.port.Clock;
import java.util.Arrays;

/**
 * Chooses the sizes of one fetcher's requests. The link is idle for one round trip between two responses, so a fetch
 * grows until it takes several round trips, its write included. It grows no further, since the shard writes it in one
 * piece, and the leader learns nothing of the follower meanwhile. Owned by the shard.
 */
final class FetchSizer {
    /** The smallest growing fetch. Reading and writing it takes a shard about a millisecond. */
    static final int MIN_BYTES = 1 << 20;

    private static final int ROUND_TRIPS_PER_FETCH = 4;
    private static final long MIN_FETCH_NANOS = 4_000_000;
    private static final long MAX_FETCH_NANOS = 250_000_000;

    /** A leader divides a fetch among its shards, so a response of this part of the size may have left records behind. */
    private static final int FULL_ONE_IN = 8;

    /** Beyond this round-trip time the leader need not collect batches, and an empty response would waste a round trip. */
    private static final long DISTANT_NANOS = 5_000_000;

    private static final long PROBE_INTERVAL_NANOS = 250_000_000;
    private static final int PROBES = 4;

    private final FetchSettings settings;
    private final FetchLane lane;
    private final Clock clock;

    /** The last round-trip times. The shortest counts, since the others include waits for a busy shard. */
    private final long[] probedNanos = new long[PROBES];
    private long probes;
    private long roundTripNanos;
    private long nextProbeNanos;
    private long sentNanos;
    private int receivedBytes;
    private int size;

    FetchSizer(FetchSettings settings, FetchLane lane, Clock clock) {
        this.settings = settings;
        this.lane = lane;
        this.clock = clock;
        Arrays.fill(probedNanos, Long.MAX_VALUE);
        nextProbeNanos = clock.monotonicNanos();
    }

    /** Counts records of the last request's response. */
    void received(int bytes) {
        receivedBytes += bytes;
    }

    /** Returns whether the round-trip time should be measured before the next request. It matters only under load. */
    boolean isProbeDue() {
        return isThroughputHigh() && clock.monotonicNanos() - nextProbeNanos >= 0;
    }

    /** Starts to measure the round-trip time, and returns what must run when the leader has answered. */
    Runnable startProbe() {
        long startNanos = clock.monotonicNanos();
        nextProbeNanos = startNanos + PROBE_INTERVAL_NANOS;
        return () -> {
            probedNanos[(int) (probes++ % PROBES)] = clock.monotonicNanos() - startNanos;
            roundTripNanos = Arrays.stream(probedNanos).min().orElseThrow();
        };
    }

    private boolean isThroughputHigh() {
        return receivedBytes >= FetchSettings.HIGH_THROUGHPUT_BYTES;
    }

    /**
     * Returns the settings for a request that is sent now.
     *
     * @param memoryBytes the fetcher's part of the memory for growing fetches
     */
    FetchSettings next(long memoryBytes) {
        FetchSettings next = lane == FetchLane.LIGHT ? settings : settings.grownTo(resize(memoryBytes));
        if (isThroughputHigh() && roundTripNanos < DISTANT_NANOS)
            next = next.forHighThroughput();
        receivedBytes = 0;
        return next;
    }

    private int resize(long memoryBytes) {
        long nowNanos = clock.monotonicNanos();
        double factor = receivedBytes < size / FULL_ONE_IN ? 1
                : Math.clamp(targetNanos() / (double) Math.max(1, nowNanos - sentNanos), 0.5, 2);
        sentNanos = nowNanos;
        long wanted = Math.max(Math.min((long) (size * factor), memoryBytes),
                (long) MIN_BYTES * lane.weight());
        size = (int) Math.min(wanted, settings.maxBytesOf(lane));
        // Clients' largest batches have just under 1 MiB, and the part of a batch that ends a response is sent again.
        return size > MIN_BYTES ? size - size % MIN_BYTES : size;
    }

    private long targetNanos() {
        return lane.weight() * Math.clamp(ROUND_TRIPS_PER_FETCH * roundTripNanos, MIN_FETCH_NANOS,
                Math.max(MAX_FETCH_NANOS, 2 * roundTripNanos));
    }
}
