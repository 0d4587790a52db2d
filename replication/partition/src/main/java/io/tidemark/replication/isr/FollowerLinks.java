package io.tidemark.replication.isr;

import io.tidemark.replication.replica.ReplicationLimits;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How the followers' brokers take what this one sends. All partitions and shards share the link to a broker, so one partition
 * alone would misjudge it, in two ways:
 * <ul>
 * <li>A broker that seems silent may be <i>receiving</i> a large response of another one, which takes seconds on a slow link.
 * <li>A <i>slow</i> broker is caught up in each partition now and then, since writers take turns among them.
 * </ul>
 * Safe on any thread; one entry for each broker.
 */
public final class FollowerLinks {
    /** The transfer of smaller responses is covered by {@link ReplicationLimits#quickLagMs}. */
    static final int SMALL_RESPONSE_BYTES = 64 << 10;

    /** The slowest transfer that is expected of a healthy link. */
    private static final int MIN_BYTES_PER_MS = 512;

    /** A transfer may take this many times as long as earlier ones, since other connections may have become busy. */
    private static final int SLOWDOWN = 8;

    /** A load that saturates replication can also block the follower's writes to its disk for seconds. */
    private static final int SATURATED_STALLS = 3;

    /** For this many lag times, a broker that was found slow is slow again with its next delay. */
    private static final int REMEMBERED_LAGS = 6;

    private static final Logger LOG = LoggerFactory.getLogger(FollowerLinks.class);

    private record Delays(long firstMs, long lastMs) {}

    private final ReplicationLimits limits;
    private final Map<Integer, Long> receivingUntilMs = new ConcurrentSkipListMap<>();
    private final Map<Integer, Delays> delays = new ConcurrentSkipListMap<>();

    public FollowerLinks(ReplicationLimits limits) {
        this.limits = limits;
    }

    /** @param isSaturated whether writers are held back already, and so not because this follower hangs */
    void sent(ReplicaProgress follower, int responseBytes, boolean isSaturated, long nowMs) {
        if (responseBytes <= SMALL_RESPONSE_BYTES)
            return;
        long slowestMs = responseBytes / MIN_BYTES_PER_MS;
        long usualMs = isSaturated ? SATURATED_STALLS * limits.stallMs()
                : Math.min(slowestMs, limits.stallMs() - limits.quickLagMs());
        // Unless the follower is known to be fast, two lanes of each other shard may be sending as much over the slowest link.
        long sharedMs = Math.min(slowestMs * (2L * limits.shards() - 1),
                (long) (SLOWDOWN * follower.speed().expectedMs(responseBytes)));
        long ms = Math.min(limits.quickLagMs() + Math.max(usualMs, sharedMs), limits.replicaLagTimeMaxMs());
        if (!isReceiving(follower.brokerId(), nowMs + ms))
            receivingUntilMs.merge(follower.brokerId(), nowMs + ms, Math::max);
    }

    boolean isReceiving(int brokerId, long nowMs) {
        Long untilMs = receivingUntilMs.get(brokerId);
        return untilMs != null && nowMs < untilMs;
    }

    /**
     * Records that writers of a partition wait for a broker now, while another one copies much faster. On equally full links,
     * chance makes each of them the slower one now and then, so the faster one's earlier delays no longer count.
     */
    void markDelaying(int brokerId, int fasterId, long nowMs) {
        excuse(fasterId);
        boolean wasSlow = isSlow(brokerId, nowMs);
        delays.merge(brokerId, new Delays(nowMs, nowMs),
                (known, first) -> nowMs - known.lastMs <= maxGapMs(known) ? new Delays(known.firstMs, nowMs)
                        : first);
        if (!wasSlow && isSlow(brokerId, nowMs))
            LOG.info(
                    "Broker {} copies much more slowly than other followers; removing it from the ISRs in which it lags",
                    brokerId);
    }

    /** Forgets the delays of a broker, unless they have already made it slow. */
    void excuse(int brokerId) {
        delays.computeIfPresent(brokerId,
                (_, known) -> known.lastMs - known.firstMs > limits.replicaLagTimeMaxMs() ? known : null);
    }

    /** The longer the delays have lasted, the longer their writers may also be waiting for another leader. */
    private long maxGapMs(Delays known) {
        long lagMs = limits.replicaLagTimeMaxMs();
        long lastedMs = known.lastMs - known.firstMs;
        return lastedMs > lagMs ? REMEMBERED_LAGS * lagMs : Math.min(limits.stallMs() + lastedMs, lagMs);
    }

    /** Returns whether a broker has delayed writers again and again for the lag time, and within the last one. */
    boolean isSlow(int brokerId, long nowMs) {
        Delays known = delays.get(brokerId);
        long lagMs = limits.replicaLagTimeMaxMs();
        return known != null && known.lastMs - known.firstMs > lagMs && nowMs - known.lastMs <= lagMs;
    }
}
