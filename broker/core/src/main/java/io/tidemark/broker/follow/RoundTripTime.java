package io.tidemark.broker.follow;

import io.tidemark.common.port.Clock;
import java.util.Arrays;

/**
 * The round-trip time to a leader, from small requests between the fetches. The shortest of several counts, since the
 * others include waits for a busy shard. Owned by the shard.
 */
final class RoundTripTime {
    private static final long PROBE_INTERVAL_NANOS = 250_000_000;
    private static final int RECENT_PROBES = 4;

    private final Clock clock;
    private final long[] probedNanos = new long[RECENT_PROBES];
    private long probes;
    private long recentNanos;
    private long shortestNanos;
    private long nextProbeNanos;
    private boolean isProbing;

    RoundTripTime(Clock clock) {
        this.clock = clock;
        Arrays.fill(probedNanos, Long.MAX_VALUE);
        nextProbeNanos = clock.monotonicNanos();
    }

    /** The shortest of the last few times, which rises with the load of both brokers; 0 before the first. */
    long recentNanos() {
        return recentNanos;
    }

    /** The shortest time on this connection, which is due to the distance; 0 before the first. */
    long shortestNanos() {
        return shortestNanos;
    }

    boolean isProbeDue() {
        return !isProbing && clock.monotonicNanos() - nextProbeNanos >= 0;
    }

    /** Starts to measure, and returns what must run when the leader has answered. */
    Runnable startProbe() {
        long startNanos = clock.monotonicNanos();
        nextProbeNanos = startNanos + PROBE_INTERVAL_NANOS;
        isProbing = true;
        return () -> add(Math.max(1, clock.monotonicNanos() - startNanos));
    }

    private void add(long nanos) {
        isProbing = false;
        probedNanos[(int) (probes++ % RECENT_PROBES)] = nanos;
        recentNanos = Arrays.stream(probedNanos).min().orElseThrow();
        shortestNanos = shortestNanos == 0 ? nanos : Math.min(shortestNanos, nanos);
    }

    /** Called when the connection has closed; the leader may return at another distance. */
    void disconnected() {
        isProbing = false;
        shortestNanos = 0;
    }
}
