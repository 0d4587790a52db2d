package io.tidemark.common.admin.plan;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.PollingPause;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.port.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * What a cluster is doing, observed for some seconds.
 *
 * @param storage the log directories at the end
 * @param bytesPerSecond by how much the replicas of each partition have grown in a second; without those that have not
 * @param latencyNanos how long the brokers take for a small request
 */
public record LoadSample(Map<Integer, BrokerStorage> storage, Map<TopicPartition, Long> bytesPerSecond,
        long latencyNanos) {
    private static final long DURATION_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long PAUSE_MS = 200;

    /** Measures how quickly brokers answer. */
    @FunctionalInterface
    public interface BrokerLatency {
        /**
         * Asks the leaders of some partitions, and returns the nanoseconds until all have answered; empty if one of
         * them cannot answer now.
         */
        OptionalLong measure(Map<TopicPartition, TopicPartitionInfo> partitions) throws CommandException;
    }

    /** Measures latencies, and how much replicas grow from the storage of a layout to the one afterwards. */
    public static LoadSample take(ClusterClient client, Clock clock, BrokerLatency probe,
            ObservedLayout observed)
            throws CommandException {
        Map<TopicPartition, TopicPartitionInfo> partitions = TopicPartitions.byId(observed.topics());
        Latencies latencies = new Latencies();
        long started = clock.monotonicNanos();
        while (clock.monotonicNanos() - started < DURATION_NANOS) {
            probe.measure(partitions).ifPresent(latencies::add);
            PollingPause.ofMillis(PAUSE_MS);
        }
        Map<Integer, BrokerStorage> storage = BrokerStorage.read(client, observed.storage().keySet());
        long nanos = clock.monotonicNanos() - started;
        return new LoadSample(storage, growth(observed, storage, nanos), latencies.median());
    }

    /** The replica that has grown the most counts: others may have deleted old records meanwhile. */
    private static Map<TopicPartition, Long> growth(ObservedLayout observed, Map<Integer, BrokerStorage> now,
            long nanos) {
        Map<TopicPartition, Long> growth = new HashMap<>();
        now.forEach((broker, storage) -> {
            BrokerStorage before = observed.storage().get(broker);
            Map<TopicPartition, Long> old = before == null ? Map.of() : before.sizes();
            storage.sizes().forEach((partition, size) -> {
                long grown = size - old.getOrDefault(partition, size);
                if (grown > 0 && !observed.reassignments().containsKey(partition))
                    growth.merge(partition, Math.round(grown * 1e9 / nanos), Math::max);
            });
        });
        return growth;
    }
}
