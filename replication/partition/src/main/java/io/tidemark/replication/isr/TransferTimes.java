package io.tidemark.replication.isr;

import io.tidemark.replication.replica.ReplicationLimits;
import java.util.HashMap;
import java.util.Map;

/**
 * The time that each follower's broker is given to receive and write its recent large responses. It fetches nothing
 * meanwhile, for any partition, and must not count as silent. Owned by the shard; one entry for each broker.
 */
final class TransferTimes {
    /** The slowest transfer that is expected of a healthy connection, which shares its link with many others. */
    static final int MIN_BYTES_PER_MS = 512;

    /** The transfer of smaller responses is covered by {@link ReplicationLimits#quickLagMs}. */
    static final int SMALL_RESPONSE_BYTES = 64 << 10;

    private record Transfer(long ms, long expiryMs) {}

    private final ReplicationLimits limits;
    private final Map<Integer, Transfer> longest = new HashMap<>();

    TransferTimes(ReplicationLimits limits) {
        this.limits = limits;
    }

    void sent(int brokerId, int responseBytes, long nowMs) {
        if (responseBytes <= SMALL_RESPONSE_BYTES)
            return;
        long ms = Math.min(responseBytes / MIN_BYTES_PER_MS, limits.stallMs() - limits.quickLagMs());
        long expiryMs = nowMs + limits.quickLagMs() + ms;
        Transfer known = longest.get(brokerId);
        if (known == null || expiryMs > known.expiryMs)
            longest.put(brokerId, new Transfer(ms, expiryMs));
    }

    /** Returns for how long a broker may fetch nothing before it counts as silent. */
    long allowedSilenceMs(int brokerId, long nowMs) {
        Transfer known = longest.get(brokerId);
        return limits.quickLagMs() + (known == null || nowMs >= known.expiryMs ? 0 : known.ms);
    }
}
