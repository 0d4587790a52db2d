package io.tidemark.broker.metrics;

import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metrics.MetricFamily;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.metrics.ShardSlices;
import io.tidemark.replication.traffic.TopicTraffic;
import io.tidemark.replication.traffic.TrafficKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Records, bytes and requests of each topic, and of all topics; the latter with an empty label, which is the same as
 * none for Prometheus.
 */
public final class TopicMetrics implements MetricSource {
    private static final String ALL = "";

    private final List<ShardReplicas> shards;
    private final Supplier<ClusterImage> images;

    /** @param images the newest metadata, for the topics that exist */
    public TopicMetrics(List<ShardReplicas> shards, Supplier<ClusterImage> images) {
        this.shards = shards;
        this.images = images;
    }

    @Override
    public void addTo(MetricPage page) throws InterruptedException {
        Map<String, TopicTraffic> byTopic = new HashMap<>();
        for (ShardReplicas shard : shards) {
            for (TopicTraffic each : ShardSlices.read(shard.shard(), () -> topics(shard),
                    (TopicTraffic topic, List<TopicTraffic> rows) -> rows.add(topic.copy()))) {
                add(byTopic, each.topic(), each);
                add(byTopic, ALL, each);
            }
        }
        ClusterImage image = images.get();
        byTopic.keySet().removeIf(topic -> !topic.equals(ALL) && image.topics().topic(topic) == null);
        for (TrafficKind kind : TrafficKind.values())
            add(page, kind, byTopic);
    }

    /** Returns the counts of a shard, with the sum of its deleted topics, whose name is {@link #ALL}. */
    private static List<TopicTraffic> topics(ShardReplicas shard) {
        List<TopicTraffic> all = new ArrayList<>(shard.traffic().topics());
        all.add(shard.traffic().deleted());
        return all;
    }

    private static void add(Map<String, TopicTraffic> sums, String topic, TopicTraffic counts) {
        TopicTraffic sum = sums.get(topic);
        if (sum == null)
            sums.put(topic, counts.copy());
        else
            sum.add(counts);
    }

    private static void add(MetricPage page, TrafficKind kind, Map<String, TopicTraffic> byTopic) {
        MetricFamily family = page.counter("kafka_server_brokertopicmetrics_" + name(kind) + "_total",
                help(kind), "topic");
        byTopic.forEach((topic, counts) -> {
            if (topic.equals(ALL) || !isOfReplication(kind))
                family.add(counts.get(kind), topic);
        });
    }

    /** Returns whether the kind has no values by topic, as in Kafka. */
    private static boolean isOfReplication(TrafficKind kind) {
        return kind == TrafficKind.REPLICATION_BYTES_IN || kind == TrafficKind.REPLICATION_BYTES_OUT;
    }

    private static String name(TrafficKind kind) {
        return switch (kind) {
            case RECORDS_IN -> "messagesin";
            case BYTES_IN -> "bytesin";
            case BYTES_OUT -> "bytesout";
            case REPLICATION_BYTES_IN -> "replicationbytesin";
            case REPLICATION_BYTES_OUT -> "replicationbytesout";
            case PRODUCE_REQUESTS -> "totalproducerequests";
            case FAILED_PRODUCE_REQUESTS -> "failedproducerequests";
            case FETCH_REQUESTS -> "totalfetchrequests";
            case FAILED_FETCH_REQUESTS -> "failedfetchrequests";
        };
    }

    private static String help(TrafficKind kind) {
        return switch (kind) {
            case RECORDS_IN -> "Records that were appended by producers.";
            case BYTES_IN -> "Bytes of records that were appended by producers.";
            case BYTES_OUT -> "Bytes of records that were sent to consumers.";
            case REPLICATION_BYTES_IN -> "Bytes of records that this broker has fetched from leaders.";
            case REPLICATION_BYTES_OUT -> "Bytes of records that were sent to followers.";
            case PRODUCE_REQUESTS -> "Partitions in Produce requests.";
            case FAILED_PRODUCE_REQUESTS -> "Partitions in Produce requests that the broker could not serve.";
            case FETCH_REQUESTS -> "Partitions that were read for Fetch requests.";
            case FAILED_FETCH_REQUESTS -> "Partitions in Fetch requests that the broker could not serve.";
        };
    }
}
