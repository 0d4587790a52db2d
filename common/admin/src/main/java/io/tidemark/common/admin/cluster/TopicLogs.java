package io.tidemark.common.admin.cluster;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.NodeStatusResult.Answered;
import io.tidemark.common.status.HostedLog;
import io.tidemark.common.status.HostedLogsPart;
import io.tidemark.common.status.NodeStatusRequest;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.TopicPartitionReplica;

/** The offsets and sizes of the replicas of some topics, as far as their brokers answer. Needs only Describe on the topics. */
public final class TopicLogs {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    /** So many of the longest names fit into one request. */
    private static final int TOPICS_PER_REQUEST = 200;

    private final Map<TopicPartitionReplica, HostedLog> logs = new HashMap<>();

    private TopicLogs() {}

    public static TopicLogs read(ClusterClient cluster, Collection<TopicDescription> topics)
            throws CommandException {
        TopicLogs result = new TopicLogs();
        Set<Node> brokers = topics.stream().flatMap(each -> each.partitions().stream())
                .flatMap(each -> each.replicas().stream()).filter(each -> !each.isEmpty())
                .collect(Collectors.toCollection(HashSet::new));
        for (List<String> names : topics.stream().map(TopicDescription::name)
                .gather(Gatherers.windowFixed(TOPICS_PER_REQUEST)).toList()) {
            NodeStatusRequest request = NodeStatusRequest.newBuilder().addAllLogTopics(names).build();
            cluster.nodeStatusClient().ask(brokers, request, TIMEOUT).forEach((broker, answer) -> {
                if (answer instanceof Answered answered)
                    answered.part(HostedLogsPart.class).getHostedLogs().getLogsList()
                            .forEach(log -> result.add(broker, log));
                else
                    brokers.remove(broker);
            });
        }
        return result;
    }

    private void add(Node broker, HostedLog log) {
        logs.put(new TopicPartitionReplica(log.getTopic(), log.getPartition(), broker.id()), log);
    }

    public Optional<HostedLog> of(String topic, int partition, int broker) {
        return Optional.ofNullable(logs.get(new TopicPartitionReplica(topic, partition, broker)));
    }

    public Optional<HostedLog> ofLeader(String topic, TopicPartitionInfo partition) {
        return TopicPartitions.hasLeader(partition)
                ? of(topic, partition.partition(), partition.leader().id()) : Optional.empty();
    }

    /**
     * The sums over the leaders of a topic.
     *
     * @param offsets more than there are records, if the topic is compacted or has transactions
     * @param unknownPartitions how many partitions are missing from the sums
     */
    public record LogTotals(long offsets, long localBytes, long remoteBytes, int unknownPartitions) {}

    /**
     * The space that a topic takes on the brokers.
     *
     * @param diskBytes of all replicas whose brokers have answered
     * @param diskBytesComplete whether all have
     */
    public record DiskUsage(long diskBytes, boolean diskBytesComplete) {}

    /** Returns empty if no replica is known, as with Apache Kafka. */
    public Optional<DiskUsage> diskUsage(TopicDescription topic) {
        List<Optional<HostedLog>> replicas = topic.partitions().stream()
                .flatMap(partition -> partition.replicas()
                        .stream().map(broker -> of(topic.name(), partition.partition(), broker.id())))
                .toList();
        List<HostedLog> known = replicas.stream().flatMap(Optional::stream).toList();
        return known.isEmpty() ? Optional.empty()
                : Optional.of(new DiskUsage(known.stream().mapToLong(HostedLog::getLocalBytes).sum(),
                        known.size() == replicas.size()));
    }

    public LogTotals totals(TopicDescription topic) {
        List<HostedLog> leaders = topic.partitions().stream()
                .flatMap(each -> ofLeader(topic.name(), each).stream()).toList();
        return new LogTotals(
                leaders.stream().mapToLong(log -> log.getHighWatermark() - log.getStartOffset()).sum(),
                leaders.stream().mapToLong(HostedLog::getLocalBytes).sum(),
                leaders.stream().mapToLong(HostedLog::getRemoteBytes).sum(),
                topic.partitions().size() - leaders.size());
    }
}
