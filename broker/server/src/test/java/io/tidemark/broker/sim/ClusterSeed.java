package io.tidemark.broker.sim;

import io.tidemark.sim.LinkLatency;
import io.tidemark.sim.SeededRandomness;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * The parameters of a cluster, which a seed determines.
 *
 * @param brokers their number, with ids from 0
 * @param replicas of each partition at first
 * @param minInsync {@code min.insync.replicas}
 * @param flushAll whether the topics keep {@code flush.messages=1}, so that the cluster survives a power failure of all machines
 * @param shards of most brokers; see {@link #shardsOf}
 * @param chaosMs how long faults are injected
 * @param ioDelayMs the longest duration of a flush
 * @param lagMs {@code replica.lag.time.max.ms}
 * @param lostOneIn one datagram in so many is lost
 * @param doubledOneIn one datagram in so many arrives more than once
 * @param segmentMs {@code segment.ms}; if it is set, old segments are compacted or deleted meanwhile
 * @param retentionBytes {@code retention.bytes} of topics that may lose records
 */
public record ClusterSeed(long seed, int brokers, int partitions, int replicas, int minInsync,
        boolean flushAll,
        int shards, long chaosMs, int ioDelayMs, long lagMs, LinkLatency latency, int lostOneIn,
        int doubledOneIn, OptionalInt segmentMs, int retentionBytes) {
    static final String NEVER_FLUSH = Long.toString(Long.MAX_VALUE);
    private static final int NEVER = 1 << 30;

    public static ClusterSeed of(long seed, int brokers) {
        SeededRandomness random = new SeededRandomness(seed).fork("cluster of " + brokers);
        int replicas = brokers == 3 ? 3 : 3 + random.nextInt(brokers - 2);
        int[] delays = {0, 2, 10, 60};
        long slowest = random.oneIn(3) ? 40_000 : 5_000;
        // In a third of the seeds the brokers are so far apart that followers pipeline their fetches.
        long distance = seed % 3 == 0 ? 4_000 + random.nextInt(20_000) : 0;
        return new ClusterSeed(seed, brokers, 1 + random.nextInt(3), replicas,
                1 + random.nextInt(replicas / 2 + 1), random.oneIn(2), 1 + random.nextInt(2),
                2_000 + random.nextInt(4_000), delays[random.nextInt(delays.length)],
                400 + random.nextInt(800),
                new LinkLatency(distance + 50, distance + 500 + random.nextLong(slowest), 100, 200_000),
                random.oneIn(2) ? NEVER : 10 + random.nextInt(100),
                random.oneIn(2) ? NEVER : 10 + random.nextInt(100),
                random.oneIn(3) ? OptionalInt.of(100 + random.nextInt(900)) : OptionalInt.empty(),
                1_000 + random.nextInt(10_000));
    }

    /** Returns this cluster with the default contract of a write. */
    ClusterSeed withDefaultContract() {
        return new ClusterSeed(seed, brokers, partitions, replicas, (replicas + 1) / 2, true, shards, chaosMs,
                ioDelayMs, lagMs, latency, lostOneIn, doubledOneIn, segmentMs, retentionBytes);
    }

    /** Returns the settings by which topics give up safety. In half of the seeds, writers keep their own acks. */
    public Map<String, String> optOuts() {
        Map<String, String> settings = new TreeMap<>();
        if (!flushAll)
            settings.put("flush.messages", NEVER_FLUSH);
        if (seed % 4 < 2)
            settings.put("min.acks", "0");
        return settings;
    }

    /** In half of the seeds one broker has a single shard, and so needs a connection for each shard of a leader. */
    public int shardsOf(int broker) {
        return seed % 2 == 0 && broker == 1 ? 1 : shards;
    }
}
