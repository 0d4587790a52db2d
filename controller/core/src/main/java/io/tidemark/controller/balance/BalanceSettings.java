package io.tidemark.controller.balance;

import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.InternalTopics;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.BalanceKeys;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.QuorumRecovery;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The configs of the automatic balance.
 *
 * @param intervalNanos how often to look at the shares of the brokers
 * @param maxBytesPerSecond how much each broker receives at most
 * @param drained the brokers that are to hold nothing
 * @param raisable the internal topics to which this controller may add replicas, also while the balance is off
 * @param defaultFactor how many replicas it may give to the partitions of other topics that await some
 */
record BalanceSettings(boolean isEnabled, long intervalNanos, long maxBytesPerSecond, Set<Integer> drained,
        List<String> raisable, int defaultFactor) {
    BalanceSettings {
        drained = Set.copyOf(drained);
        raisable = List.copyOf(raisable);
    }

    /** Reads what was set at run time, or else in the file of the active controller. */
    static BalanceSettings of(NodeConfig file, ClusterImage image) {
        DynamicBrokerConfig config = new DynamicBrokerConfig(file, Map.of(),
                image.configs().of(ConfigResource.CLUSTER_DEFAULT).values());
        return new BalanceSettings(
                config.currentValue(BalanceKeys.AUTO_REPLICA_REBALANCE_ENABLE)
                        && !QuorumRecovery.isUnconfirmed(image),
                TimeUnit.SECONDS.toNanos(
                        config.currentValue(BalanceKeys.REPLICA_IMBALANCE_CHECK_INTERVAL_SECONDS)),
                config.currentValue(BalanceKeys.REPLICA_REBALANCE_MAX_BYTES_PER_SECOND),
                config.currentValue(BalanceKeys.REPLICA_REBALANCE_DRAINED_BROKERS).stream()
                        .map(Integer::valueOf).collect(Collectors.toSet()),
                QuorumRecovery.isUnconfirmed(image) ? List.of() : InternalTopics.withDefaultFactor(file),
                QuorumRecovery.isUnconfirmed(image) ? 1
                        : file.get(ReplicationKeys.DEFAULT_REPLICATION_FACTOR));
    }
}
