package io.tidemark.testing.bench.balance;

import io.tidemark.testing.bench.Figures;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * What a broker has of a cluster.
 *
 * @param leaders the number of partitions that it leads
 * @param replicas the number of its replicas
 * @param bytes the size of its logs
 */
record BrokerHoldings(long leaders, long replicas, long bytes) {
    /** Asks a cluster for the share of each broker. */
    static List<BrokerHoldings> all(Admin admin) throws Exception {
        List<TopicPartitionInfo> partitions = admin.describeTopics(admin.listTopics().names().get())
                .allTopicNames().get().values().stream().map(TopicDescription::partitions)
                .flatMap(List::stream).toList();
        List<BrokerHoldings> all = new ArrayList<>();
        for (Node broker : admin.describeCluster().nodes().get()) {
            long bytes = admin.describeLogDirs(List.of(broker.id())).allDescriptions().get().values()
                    .stream().flatMap(each -> each.values().stream()).map(LogDirDescription::replicaInfos)
                    .flatMap(each -> each.values().stream()).mapToLong(ReplicaInfo::size).sum();
            all.add(new BrokerHoldings(
                    partitions.stream().filter(each -> broker.equals(each.leader())).count(),
                    partitions.stream().filter(each -> each.replicas().contains(broker)).count(), bytes));
        }
        return all;
    }

    /** Adds by how many per cent the broker that is farthest from the mean differs from it. */
    static void put(Figures figures, String prefix, List<BrokerHoldings> all) {
        figures.put(prefix + "_leaders_off_pct", offPercent(all, BrokerHoldings::leaders));
        figures.put(prefix + "_replicas_off_pct", offPercent(all, BrokerHoldings::replicas));
        figures.put(prefix + "_bytes_off_pct", offPercent(all, BrokerHoldings::bytes));
    }

    private static double offPercent(List<BrokerHoldings> all, ToLongFunction<BrokerHoldings> share) {
        double mean = all.stream().mapToLong(share).average().orElseThrow();
        return all.stream().mapToDouble(each -> 100 * Math.abs(share.applyAsLong(each) - mean) / mean).max()
                .orElseThrow();
    }
}
