package io.tidemark.broker.group.lag;

import io.tidemark.common.metadata.image.BrokersImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metrics.MetricFamily;
import io.tidemark.common.metrics.MetricPage;
import org.jspecify.annotations.Nullable;

/**
 * The exporter's series of partitions. Each partition is on the page of one broker: its leader, or while it has none
 * the live broker with the lowest id. So sums over all brokers are right.
 */
final class PartitionSeries {
    private static final String[] LABELS = {"topic", "partition"};

    private final int brokerId;
    private final boolean reportsLeaderless;
    private final MetricFamily partitions;
    private final MetricFamily current;
    private final MetricFamily oldest;
    private final MetricFamily leader;
    private final MetricFamily isPreferred;
    private final MetricFamily replicas;
    private final MetricFamily inSync;
    private final MetricFamily isUnderReplicated;

    PartitionSeries(int brokerId, BrokersImage brokers, MetricPage page) {
        this.brokerId = brokerId;
        reportsLeaderless = brokers.all().stream().filter(each -> !each.isFenced()).findFirst()
                .filter(lowest -> lowest.id() == brokerId).isPresent();
        partitions = page.gauge("kafka_topic_partitions", "Number of partitions of the topic.", "topic");
        current = page.gauge("kafka_topic_partition_current_offset", "High watermark of the partition.",
                LABELS);
        oldest = page.gauge("kafka_topic_partition_oldest_offset", "Log start offset of the partition.",
                LABELS);
        leader = page.gauge("kafka_topic_partition_leader", "Broker id of the partition's leader.", LABELS);
        isPreferred = page.gauge("kafka_topic_partition_leader_is_preferred",
                "1 if the partition's leader is its first replica, else 0.", LABELS);
        replicas = page.gauge("kafka_topic_partition_replicas", "Number of the partition's replicas.",
                LABELS);
        inSync = page.gauge("kafka_topic_partition_in_sync_replica",
                "Number of the partition's replicas that are in sync.", LABELS);
        isUnderReplicated = page.gauge("kafka_topic_partition_under_replicated_partition",
                "1 if a replica of the partition is not in sync, else 0.", LABELS);
    }

    /** Adds a partition if this broker reports it. Its ends are null if they are not known. */
    void add(TopicImage topic, int number, @Nullable PartitionEnds ends) {
        PartitionImage partition = topic.partitions().get(number);
        if (partition.hasLeader() ? partition.leader() != brokerId : !reportsLeaderless)
            return;
        String[] labels = {topic.name(), Integer.toString(number)};
        if (number == 0)
            partitions.add(topic.partitions().size(), topic.name());
        if (partition.hasLeader())
            leader.add(partition.leader(), labels);
        isPreferred.add(partition.leader() == partition.preferredLeader() ? 1 : 0, labels);
        replicas.add(partition.replicas().size(), labels);
        inSync.add(partition.isr().size(), labels);
        isUnderReplicated.add(partition.isr().size() < partition.replicas().size() ? 1 : 0, labels);
        if (ends != null && partition.hasLeader()) {
            current.add(ends.highWatermark(), labels);
            oldest.add(ends.logStartOffset(), labels);
        }
    }
}
