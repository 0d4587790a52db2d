package io.tidemark.replication.isr;

import io.tidemark.replication.replica.ReplicationLimits;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The brokers whose slow copying keeps writers waiting. They are judged by all partitions of this broker together:
 * writers take turns among partitions and shards, so each one alone is caught up now and then. Safe on any thread; one
 * entry for each broker.
 */
public final class SlowBrokers {
    private static final Logger LOG = LoggerFactory.getLogger(SlowBrokers.class);

    /** For this many lag times, a broker that was found slow is slow again with its next delay. */
    private static final int REMEMBERED_LAGS = 6;

    private record Delays(long firstMs, long lastMs) {}

    private final ReplicationLimits limits;
    private final Map<Integer, Delays> delays = new ConcurrentSkipListMap<>();

    public SlowBrokers(ReplicationLimits limits) {
        this.limits = limits;
    }

    /** Records that writers of a partition wait for a broker now, while another member copies much faster. */
    void markDelaying(int brokerId, long nowMs) {
        boolean wasSlow = contains(brokerId, nowMs);
        delays.merge(brokerId, new Delays(nowMs, nowMs),
                (known, first) -> nowMs - known.lastMs <= maxGapMs(known) ? new Delays(known.firstMs, nowMs)
                        : first);
        if (!wasSlow && contains(brokerId, nowMs))
            LOG.info(
                    "Broker {} copies much more slowly than other followers; removing it from the ISRs in which it lags",
                    brokerId);
    }

    /** A broker that catches up shares its link with that work, so its time begins again with each ISR that it joins. */
    void onJoined(int brokerId) {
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
    boolean contains(int brokerId, long nowMs) {
        Delays known = delays.get(brokerId);
        long lagMs = limits.replicaLagTimeMaxMs();
        return known != null && known.lastMs - known.firstMs > lagMs && nowMs - known.lastMs <= lagMs;
    }
}
