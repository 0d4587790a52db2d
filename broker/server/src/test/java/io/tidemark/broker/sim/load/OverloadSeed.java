package io.tidemark.broker.sim.load;

import io.tidemark.broker.sim.ClusterSeed;
import io.tidemark.replication.replica.ReplicationLimits;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.sim.LinkLatency;
import io.tidemark.sim.SeededRandomness;
import java.util.List;
import java.util.OptionalInt;

/**
 * The parameters of three brokers and their load.
 *
 * @param leaders the number of brokers that lead partitions, from broker 0 on
 * @param memoryBytes of each broker, for requests
 */
record OverloadSeed(long seed, Links links, Writers writers, int partitions, int leaders, int shards,
        long memoryBytes) {
    static final int BROKERS = 3;
    static final int FAR_BROKER = 2;
    static final int MIB = 1 << 20;
    private static final int NEVER = 1 << 30;

    /**
     * The network between the brokers.
     *
     * @param bytesPerSecond of each direction between two brokers
     * @param nearMs the round-trip time between brokers 0 and 1
     * @param farMs that between {@link #FAR_BROKER} and the others
     */
    record Links(long bytesPerSecond, int nearMs, int farMs) {}

    /**
     * The heavy writers.
     *
     * @param acks the values that they take in turns
     * @param batchBytes the largest size of a batch; the smallest is half of it
     * @param bytesPerSecond what they try to send together
     */
    record Writers(int count, List<Integer> acks, int batchBytes, long bytesPerSecond) {}

    /** Returns ten times the load that the links can take. */
    static OverloadSeed saturating(long seed) {
        SeededRandomness random = new SeededRandomness(seed).fork("overload");
        int partitions = pick(random, 1, 1, 3, 12, 40);
        int leaders = partitions > 1 && random.oneIn(3) ? BROKERS : 1;
        long bandwidth = (long) MIB * (leaders == 1 ? pick(random, 1, 2, 4, 8) : pick(random, 1, 2));
        int farMs = pick(random, 0, 2, 30, 70);
        int batchBytes = pick(random, 16_000, 100_000, 1_000_000);
        // With more writers, the link could not copy what is in their sockets within their timeout.
        int writers = (int) Math.min(pick(random, 1, 3, 8, 32), 8 * bandwidth / (MIB + batchBytes));
        List<Integer> acks = switch (random.nextInt(6)) {
            case 0 -> List.of(0);
            case 1 -> List.of(1);
            case 2 -> List.of(ProduceRequest.ALL, 1, 0);
            default -> List.of(ProduceRequest.ALL);
        };
        return new OverloadSeed(seed, new Links(bandwidth, random.oneIn(2) ? 0 : farMs, farMs),
                new Writers(writers, acks, batchBytes, 10 * bandwidth * leaders), partitions, leaders,
                pick(random, 1, 1, 2, 4), (long) MIB * pick(random, 4, 16, 128));
    }

    private static int pick(SeededRandomness random, int... values) {
        return values[random.nextInt(values.length)];
    }

    /** Returns a variant in which broker 0 leads all partitions, so that faults of the others change no leader. */
    OverloadSeed withOneLeader(int maxPartitions, Links otherLinks, List<Integer> acks, long bytesPerSecond) {
        return new OverloadSeed(seed, otherLinks,
                new Writers(Math.min(writers.count, 3), acks, writers.batchBytes, bytesPerSecond),
                Math.min(partitions, maxPartitions), 1, shards, memoryBytes);
    }

    ClusterSeed cluster(int ioDelayMs) {
        return new ClusterSeed(seed, BROKERS, partitions, BROKERS, 2, false, shards, 0, ioDelayMs,
                ReplicationLimits.DEFAULT.replicaLagTimeMaxMs(), latency(0), NEVER, NEVER,
                OptionalInt.of(NEVER), NEVER);
    }

    static LinkLatency latency(int roundTripMs) {
        return new LinkLatency(50 + 500L * roundTripMs, 200 + 520L * roundTripMs, 200, 5_000);
    }
}
