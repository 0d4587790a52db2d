package io.tidemark.cli.topics;

import io.tidemark.cli.configs.ResourceConfigs;
import io.tidemark.common.admin.cluster.TopicLogs;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.cluster.TopicSummary;
import io.tidemark.common.admin.text.BrokerIdList;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.DataSize;
import io.tidemark.common.admin.text.JsonLines.Inline;
import io.tidemark.common.admin.text.JsonLines.OmitNull;
import io.tidemark.common.admin.text.Table;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartitionInfo;
import org.jspecify.annotations.Nullable;

/** A topic with its partitions and configs. */
record DescribedTopic(TopicDescription topic, List<ConfigEntry> configs, TopicLogs logs) {

    /** The leader's log; {@code endOffset} is its high watermark. */
    private record LogExtent(long startOffset, long endOffset, long localBytes,
            @OmitNull @Nullable Long remoteBytes) {}

    private Optional<LogExtent> extent(TopicPartitionInfo partition) {
        return logs.ofLeader(topic.name(), partition)
                .map(log -> new LogExtent(log.getStartOffset(), log.getHighWatermark(), log.getLocalBytes(),
                        log.hasRemoteBytes() ? (Long) log.getRemoteBytes() : null));
    }

    void print(PrintWriter out) {
        TopicSummary summary = TopicSummary.of(topic);
        out.println("%s: %s, %s of each, id %s".formatted(topic.name(),
                ConsoleText.count(summary.partitions(), "partition"),
                ConsoleText.count(summary.replicas(), "replica"),
                topic.topicId()));
        Table partitions = new Table("PARTITION", "LEADER", "REPLICAS", "IN SYNC", "OUT OF SYNC");
        for (TopicPartitionInfo each : topic.partitions())
            partitions.row(each.partition(),
                    TopicPartitions.hasLeader(each) ? Integer.toString(each.leader().id()) : "none",
                    BrokerIdList.text(BrokerIdList.of(each.replicas())),
                    BrokerIdList.text(BrokerIdList.of(each.isr())),
                    BrokerIdList.text(TopicSummary.outOfSync(each)));
        partitions.print(out, "  ");
        Table settings = new Table("CONFIG", "VALUE", "SET FOR");
        configs.forEach(each -> settings.row(each.name(), ResourceConfigs.shownValue(each), setFor(each)));
        settings.print(out, "  ");
        sizes().print(out, "  ");
    }

    /** Has no rows if no leader reports its log, as with Kafka. */
    private Table sizes() {
        Table sizes = new Table("LOG", "START", "END", "LOCAL SIZE", "REMOTE SIZE", "UNKNOWN BECAUSE");
        if (topic.partitions().stream().allMatch(each -> extent(each).isEmpty()))
            return sizes;
        for (TopicPartitionInfo each : topic.partitions()) {
            String name = topic.name() + "-" + each.partition();
            extent(each).ifPresentOrElse(
                    log -> sizes.row(name, log.startOffset(), log.endOffset(),
                            DataSize.format(log.localBytes()),
                            log.remoteBytes() == null ? null : DataSize.format(log.remoteBytes()), null),
                    () -> sizes.row(name, null, null, null, null, whyUnknown(each)));
        }
        return sizes;
    }

    private static String whyUnknown(TopicPartitionInfo partition) {
        return TopicPartitions.hasLeader(partition)
                ? "broker " + partition.leader().id() + " did not answer"
                : "it has no leader";
    }

    Record json() {
        record Partition(int partition, @Nullable Integer leader, List<Integer> replicas, List<Integer> isr,
                List<Integer> outOfSync, @Inline @Nullable LogExtent log) {}
        record Line(String topic, String id, boolean internal, List<Partition> partitions,
                Map<String, String> configs) {}
        List<Partition> partitions = topic.partitions().stream()
                .map(each -> new Partition(each.partition(),
                        TopicPartitions.hasLeader(each) ? (Integer) each.leader().id() : null,
                        BrokerIdList.of(each.replicas()), BrokerIdList.of(each.isr()),
                        TopicSummary.outOfSync(each), extent(each).orElse(null)))
                .toList();
        Map<String, String> values = new LinkedHashMap<>();
        configs.forEach(each -> values.put(each.name(), each.value()));
        return new Line(topic.name(), topic.topicId().toString(), topic.isInternal(), partitions, values);
    }

    private static String setFor(ConfigEntry entry) {
        return switch (entry.source()) {
            case DYNAMIC_TOPIC_CONFIG -> "this topic";
            case DYNAMIC_DEFAULT_BROKER_CONFIG -> "the cluster";
            default -> "the broker";
        };
    }
}
