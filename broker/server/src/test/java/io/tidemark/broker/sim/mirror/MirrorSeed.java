package io.tidemark.broker.sim.mirror;

import io.tidemark.broker.sim.ClusterSeed;
import io.tidemark.sim.SeededRandomness;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * The parameters of two clusters and their mirror, which a seed determines.
 *
 * @param hasDeletions whether the first source loses old records, by retention and DeleteRecords
 * @param isUnclean whether the first source may elect replicas that lack committed records
 * @param isByName whether sources have the versions of Kafka 2.8, whose fetches have no topic ids
 * @param maxBytesPerSecond the mirror's throttle; 0 for none
 */
record MirrorSeed(long number, int partitions, boolean isCompacted, boolean hasDeletions,
        boolean followsDeletes,
        boolean isUnclean, boolean isByName, int maxBytesPerSecond) {
    static final int BROKERS = 3;

    /** Only a long pause lets tombstones expire. */
    static final int DELETE_RETENTION_MS = 60_000;

    static MirrorSeed of(long number) {
        SeededRandomness random = new SeededRandomness(number).fork("mirror");
        return new MirrorSeed(number, 1 + random.nextInt(2), random.oneIn(3), random.oneIn(2),
                random.oneIn(2),
                random.oneIn(3), random.oneIn(3), random.oneIn(8) ? 2_000 + random.nextInt(8_000) : 0);
    }

    /** Returns whether the first source may compact records in favour of later ones that it then loses. */
    boolean losesKeys() {
        return isCompacted && isUnclean;
    }

    /** An unclean election loses committed records only where a leader commits alone. */
    ClusterSeed cluster(boolean isFirst) {
        ClusterSeed any = ClusterSeed.of(2 * number + (isFirst ? 0 : 1), BROKERS);
        return new ClusterSeed(any.seed(), BROKERS, partitions, BROKERS,
                isFirst && isUnclean ? 1 : any.minInsync(),
                any.flushAll(), any.shards(), any.chaosMs(), any.ioDelayMs(), any.lagMs(), any.latency(),
                any.lostOneIn(), any.doubledOneIn(),
                isCompacted ? OptionalInt.of(any.segmentMs().orElse(600)) : any.segmentMs(),
                any.retentionBytes());
    }

    /** @param losesRecords whether the topic has the retention and the elections of a first source */
    Map<String, String> topicConfigs(ClusterSeed cluster, boolean losesRecords) {
        Map<String, String> configs = new TreeMap<>(Map.of("min.insync.replicas", "" + cluster.minInsync(),
                "cleanup.policy", isCompacted ? "compact,delete" : "delete", "min.cleanable.dirty.ratio", "0",
                "delete.retention.ms", "" + DELETE_RETENTION_MS,
                "retention.bytes", "" + (losesRecords && hasDeletions ? cluster.retentionBytes() / 2 : -1),
                "unclean.leader.election.enable", "" + (losesRecords && isUnclean)));
        configs.putAll(cluster.optOuts());
        cluster.segmentMs().ifPresent(ms -> configs.put("segment.ms", "" + ms));
        return configs;
    }
}
