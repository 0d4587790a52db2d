package io.tidemark.broker.follow;

import io.tidemark.common.port.Clock;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the sizes of one fetcher's requests. The link is idle for one round trip between two plain fetches, so such a
 * fetch grows until it takes several round trips, its write included. It grows no further, since the shard writes it in
 * one piece, and the leader learns nothing of the follower meanwhile. Fetches that are spread over a round trip do not grow.
 * Owned by the shard.
 */
final class FetchSizer {
    /** The smallest fetch of the bulk lane. Reading and writing it takes a shard about a millisecond. */
    static final int MIN_BYTES = 1 << 20;

    /** The smallest fetch of the light lane, whose writers all wait until a response has arrived as a whole. */
    static final int MIN_LIGHT_BYTES = MIN_BYTES / 2;

    private static final int ROUND_TRIPS_PER_FETCH = 4;
    private static final long MIN_FETCH_NANOS = 4_000_000;
    private static final long MAX_FETCH_NANOS = 250_000_000;

    /** A leader divides a fetch among its shards, so a response of this part of the size may have left records behind. */
    private static final int FULL_ONE_IN = 8;

    private final FetchSettings settings;
    private final FetchLane lane;
    private final Clock clock;
    private final RoundTripTime roundTrip;
    private long sentNanos;
    private int receivedBytes;
    private int size;

    /** The result of the last {@link #next}. */
    private @Nullable FetchSettings sized;

    FetchSizer(FetchSettings settings, FetchLane lane, RoundTripTime roundTrip, Clock clock) {
        this.settings = settings;
        this.lane = lane;
        this.clock = clock;
        this.roundTrip = roundTrip;
    }

    /** Counts records of the last request's response. */
    void received(int bytes) {
        receivedBytes += bytes;
    }

    boolean isThroughputHigh() {
        return receivedBytes >= FetchSettings.HIGH_THROUGHPUT_BYTES;
    }

    /**
     * Returns the settings for a fetch that is sent now.
     *
     * @param memoryBytes the fetcher's part of the memory for growing fetches
     */
    FetchSettings next(long memoryBytes) {
        int bytes = lane == FetchLane.LIGHT ? resize(Long.MAX_VALUE) : resize(memoryBytes);
        if (sized == null || sized.maxBytes() != bytes)
            sized = lane == FetchLane.LIGHT ? settings.limitedTo(bytes) : settings.grownTo(bytes);
        receivedBytes = 0;
        return sized;
    }

    /** Returns how many fetches of the smallest size fit into the fetcher's memory. */
    int maxDepth(long memoryBytes) {
        return lane == FetchLane.LIGHT ? Integer.MAX_VALUE
                : Math.clamp(memoryBytes / MIN_BYTES, 1, Integer.MAX_VALUE);
    }

    /** As {@link #next}, for one of up to {@code depth} fetches that are spread over a round trip. */
    FetchSettings nextSpread(int depth) {
        receivedBytes = 0;
        sentNanos = clock.monotonicNanos();
        return lane == FetchLane.LIGHT ? settings.splitOver(depth)
                : settings.grownTo(setSize(MIN_BYTES));
    }

    private int resize(long memoryBytes) {
        long nowNanos = clock.monotonicNanos();
        long targetNanos = Math.max(1, lane.weight()) * targetNanos(roundTrip.recentNanos());
        // A slow response shrinks the size even if it was not full. Otherwise the leader would take this follower for distant.
        double factor = Math.clamp(targetNanos / (double) Math.max(1, nowNanos - sentNanos),
                receivedBytes < Math.min(size, MIN_BYTES) / FULL_ONE_IN ? 1 : 0.5,
                receivedBytes < size / FULL_ONE_IN ? 1 : 2);
        sentNanos = nowNanos;
        return setSize(Math.min((long) (size * factor), memoryBytes));
    }

    /** Sets the size within the limits of the lane, and returns the bytes to ask for. */
    private int setSize(long bytes) {
        long wanted = Math.max(bytes,
                lane == FetchLane.LIGHT ? MIN_LIGHT_BYTES : (long) MIN_BYTES * lane.weight());
        size = (int) Math.min(wanted, settings.maxBytesOf(lane));
        // Clients' largest batches have just under 1 MiB, so a fraction of that would stay unused.
        return size > MIN_BYTES ? size - size % MIN_BYTES : size;
    }

    /** Returns how long the records that are in flight at once may take to arrive. */
    static long targetNanos(long roundTripNanos) {
        return Math.clamp(ROUND_TRIPS_PER_FETCH * roundTripNanos, MIN_FETCH_NANOS,
                Math.max(MAX_FETCH_NANOS, 2 * roundTripNanos));
    }
}
