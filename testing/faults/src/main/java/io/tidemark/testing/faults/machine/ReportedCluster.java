package io.tidemark.testing.faults.machine;

import io.tidemark.testing.cluster.RawKafkaClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/**
 * A cluster as one node reports it.
 *
 * @param brokers the brokers that are not fenced
 * @param partitions all partitions of all topics, by the name of their directory
 */
public record ReportedCluster(Set<Integer> brokers, Map<String, PartitionView> partitions) {
    private static final short METADATA_VERSION = 12;
    private static final int TIMEOUT_MS = 5_000;
    /** The run's {@code min.insync.replicas}. */
    private static final int MIN_IN_SYNC = 2;

    /** A partition; {@code leader} is negative if it has none. */
    public record PartitionView(String topic, int partition, int leader, Set<Integer> replicas,
            Set<Integer> isr) {}

    /** Reads what one node reports. */
    public static ReportedCluster read(ClusterEndpoint cluster, int node) throws IOException {
        try (RawKafkaClient client = cluster.connect(node, TIMEOUT_MS)) {
            MetadataResponseData response = client.call(ApiKeys.METADATA, METADATA_VERSION,
                    new MetadataRequestData().setTopics(null));
            return of(response);
        }
    }

    private static ReportedCluster of(MetadataResponseData response) {
        Set<Integer> brokers = new TreeSet<>();
        for (MetadataResponseBroker each : response.brokers())
            brokers.add(each.nodeId());
        Map<String, PartitionView> partitions = new TreeMap<>();
        for (MetadataResponseTopic topic : response.topics()) {
            for (MetadataResponsePartition each : topic.partitions())
                partitions.put(topic.name() + "-" + each.partitionIndex(),
                        new PartitionView(topic.name(), each.partitionIndex(), each.leaderId(),
                                new TreeSet<>(each.replicaNodes()), new TreeSet<>(each.isrNodes())));
        }
        return new ReportedCluster(brokers, partitions);
    }

    /**
     * Returns a sentence unless each partition has its leader, and enough replicas in sync for acks=all, on the other
     * nodes. A partition without a replica to spare is exempt.
     */
    Optional<String> writableWithout(List<Integer> lost) {
        return breach("cannot take writes with acks=all",
                partition -> partition.replicas().size() <= MIN_IN_SYNC
                        || (partition.leader() >= 0 && !lost.contains(partition.leader())
                                && partition.isr().stream().filter(each -> !lost.contains(each))
                                        .count() >= MIN_IN_SYNC));
    }

    /** Returns a sentence about the partitions for which a rule does not hold, if there are any. */
    public Optional<String> breach(String what, Predicate<PartitionView> holds) {
        List<PartitionView> broken = partitions.values().stream().filter(holds.negate()).toList();
        return broken.stream().findFirst().map(
                first -> "%d of %d partitions %s, such as %s-%d with the leader %d, the replicas %s and %s in sync"
                        .formatted(broken.size(), partitions.size(), what, first.topic(),
                                first.partition(), first.leader(), first.replicas(), first.isr()));
    }

    /** Returns what keeps the cluster from being healthy, or null. */
    @Nullable
    String problem(int allBrokers) {
        if (brokers.size() < allBrokers)
            return "of " + allBrokers + " brokers only " + brokers + " are there";
        for (Map.Entry<String, PartitionView> each : partitions.entrySet()) {
            PartitionView partition = each.getValue();
            if (partition.leader() < 0 || !partition.isr().equals(partition.replicas()))
                return "%s has the leader %d, and of the replicas %s only %s are in sync".formatted(
                        each.getKey(),
                        partition.leader(), partition.replicas(), partition.isr());
        }
        return null;
    }
}
