package io.tidemark.testing.faults;

import io.tidemark.testing.cluster.DirectoryTree;
import io.tidemark.testing.faults.machine.FaultTopics;
import io.tidemark.testing.faults.machine.FaultWorkload;
import io.tidemark.testing.faults.machine.Machines;
import io.tidemark.testing.faults.machine.ReportedCluster;
import io.tidemark.testing.faults.machine.ReportedCluster.PartitionView;
import io.tidemark.testing.faults.result.ReplicaComparison;
import io.tidemark.testing.faults.result.ReplicaLogs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;

/** The replicas of all partitions when no client writes any more. Read while the nodes run, and compared afterwards. */
record FinalState(List<ReplicaLogs> replicas) {
    private static final int TIMEOUT_S = 60;

    /** @param logs where the caller will put the logs of a node */
    static FinalState read(Machines machines, IntFunction<Path> logs) throws Exception {
        ReportedCluster view = ReportedCluster.read(machines.endpoint(),
                machines.layout().brokers().getFirst());
        try (Admin admin = machines.endpoint().admin()) {
            Map<TopicPartition, ListOffsetsResultInfo> ends = admin
                    .listOffsets(view.partitions().values().stream().collect(Collectors.toMap(
                            each -> new TopicPartition(each.topic(), each.partition()),
                            _ -> OffsetSpec.latest())))
                    .all().get(TIMEOUT_S, TimeUnit.SECONDS);
            Set<String> compacted = topicsWith(admin, view, TopicConfig.CLEANUP_POLICY_CONFIG,
                    TopicConfig.CLEANUP_POLICY_COMPACT);
            Set<String> tiered = topicsWith(admin, view, TopicConfig.REMOTE_LOG_STORAGE_ENABLE_CONFIG,
                    "true");
            List<ReplicaLogs> all = new ArrayList<>();
            view.partitions().forEach((name, each) -> {
                ListOffsetsResultInfo end = Objects
                        .requireNonNull(ends.get(new TopicPartition(each.topic(), each.partition())));
                all.add(new ReplicaLogs(name, end.offset(), compacted.contains(each.topic()),
                        tiered.contains(each.topic()),
                        directories(logs, name, each)));
            });
            return new FinalState(all);
        }
    }

    /** Describes how much of the tiered topic the leaders' disks no longer have. */
    static String tieredShare(Machines machines) throws Exception {
        try (Admin admin = machines.endpoint().admin()) {
            return String.format(Locale.ROOT, "%,d of %,d offsets",
                    sumOfTieredOffsets(admin, OffsetSpec.earliestLocal()),
                    sumOfTieredOffsets(admin, OffsetSpec.latest()));
        }
    }

    private static long sumOfTieredOffsets(Admin admin, OffsetSpec which) throws Exception {
        return admin.listOffsets(IntStream.range(0, FaultWorkload.PARTITIONS).boxed().collect(
                Collectors.toMap(each -> new TopicPartition(FaultTopics.TIERED, each), _ -> which)))
                .all().get(TIMEOUT_S, TimeUnit.SECONDS).values().stream()
                .mapToLong(ListOffsetsResultInfo::offset).sum();
    }

    private static Map<Integer, Path> directories(IntFunction<Path> logs, String name,
            PartitionView partition) {
        Map<Integer, Path> directories = new HashMap<>();
        for (int node : partition.replicas())
            directories.put(node, logs.apply(node).resolve(name));
        return directories;
    }

    private static Set<String> topicsWith(Admin admin, ReportedCluster view, String key, String value)
            throws Exception {
        List<ConfigResource> topics = view.partitions().values().stream().map(PartitionView::topic).distinct()
                .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic)).toList();
        Map<ConfigResource, Config> configs = admin.describeConfigs(topics).all().get(TIMEOUT_S,
                TimeUnit.SECONDS);
        return configs.entrySet().stream()
                .filter(each -> each.getValue().get(key).value().contains(value))
                .map(each -> each.getKey().name()).collect(Collectors.toSet());
    }

    /**
     * Returns the first difference of each partition whose replicas differ, and copies these replicas. All nodes must
     * have stopped.
     *
     * @param copies gets a directory for each replica, such as {@code node-1/orders-0}
     */
    List<String> differences(Path copies) throws IOException {
        List<String> differences = new ArrayList<>();
        for (ReplicaLogs each : replicas) {
            String difference = ReplicaComparison.compare(each);
            if (difference == null)
                continue;
            differences.add(difference);
            for (Map.Entry<Integer, Path> replica : each.directories().entrySet())
                DirectoryTree.copy(replica.getValue(),
                        copies.resolve("node-" + replica.getKey()).resolve(each.partition()));
        }
        return differences;
    }
}
