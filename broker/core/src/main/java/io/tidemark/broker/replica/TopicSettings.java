package io.tidemark.broker.replica;

import io.tidemark.common.config.ConfigSource;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.InternalTopics;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.SchemaRules;
import io.tidemark.common.config.TopicConfig;
import io.tidemark.common.config.TopicDefaults;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.LogKeys;
import io.tidemark.common.config.key.TieringKeys;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.KeptTopic;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogConfig.ScheduleHandling;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.compress.Compression;
import org.jspecify.annotations.Nullable;

/**
 * The topic configurations of one metadata image on this node. A value is taken from the topic, else from the dynamic
 * config of this broker, else from the cluster default, else from the node's file. Immutable.
 */
public final class TopicSettings {
    /** The value of a local retention that is the same as the total one. */
    private static final long AS_TOTAL = -2;

    private final ClusterImage image;
    private final DynamicBrokerConfig broker;
    private final TopicDefaults defaults;

    public TopicSettings(NodeConfig node, ClusterImage image) {
        this.image = image;
        Map<String, String> ofBroker = image.configs().of(ConfigResource.broker(node.nodeId())).values();
        Map<String, String> ofAll = new HashMap<>(
                image.configs().of(ConfigResource.CLUSTER_DEFAULT).values());
        ofAll.remove(QuorumRecovery.UNCONFIRMED_CONFIG); // it is no key, and would be reported as unknown
        broker = new DynamicBrokerConfig(node, ofBroker, ofAll);
        defaults = new TopicDefaults(node, ofBroker, ofAll);
    }

    /** The dynamic configuration of this broker. */
    public DynamicBrokerConfig broker() {
        return broker;
    }

    /** Returns the value that was set at run time for this broker, or else for all brokers. */
    public <T> Optional<T> setForBroker(ConfigKey<T> key) {
        return broker.dynamicValue(key);
    }

    /** Returns the configuration of a topic, which need not exist. */
    public TopicConfig of(String topic) {
        if (topic.isEmpty())
            return defaults.forTopic(Map.of());
        Map<String, String> own = image.configs().of(ConfigResource.topic(topic)).values();
        TopicConfig config = defaults.forTopic(own);
        return InternalTopics.NAMES.contains(topic) && config.get(TopicKeys.FLUSH_MESSAGES) > 1 ? synced(own)
                : config;
    }

    /** Offsets, transactions and schemas must be as durable as the most durable records that depend on them. */
    private TopicConfig synced(Map<String, String> own) {
        Map<String, String> values = new HashMap<>(own);
        values.put(TopicKeys.FLUSH_MESSAGES.name(), "1");
        return defaults.forTopic(values);
    }

    /** Returns the configuration that a deleted topic would have after an undelete. */
    public TopicConfig of(KeptTopic topic) {
        return defaults.forTopic(topic.config().values());
    }

    /** Converts a topic's configuration to that of a partition's log. */
    public LogConfig logConfig(TopicConfig topic) {
        LogConfig config = new LogConfig(
                new LogConfig.Rolling(topic.get(TopicKeys.SEGMENT_BYTES), segmentMs(topic),
                        topic.get(TopicKeys.SEGMENT_JITTER_MS), topic.get(TopicKeys.SEGMENT_INDEX_BYTES),
                        topic.get(TopicKeys.INDEX_INTERVAL_BYTES)),
                retention(topic), tiering(topic), compaction(topic),
                new LogConfig.Flushing(topic.get(TopicKeys.FLUSH_MESSAGES), topic.get(TopicKeys.FLUSH_MS)),
                new LogConfig.Acceptance(topic.get(TopicKeys.MAX_MESSAGE_BYTES),
                        topic.get(TopicKeys.MESSAGE_TIMESTAMP_TYPE).equals("LogAppendTime"),
                        topic.get(TopicKeys.MESSAGE_TIMESTAMP_BEFORE_MAX_MS),
                        topic.get(TopicKeys.MESSAGE_TIMESTAMP_AFTER_MAX_MS), recordRules(topic),
                        topic.requiresAllAcks()),
                broker.currentValue(LogKeys.PRODUCER_ID_EXPIRATION_MS),
                topic.get(TopicKeys.FILE_DELETE_DELAY_MS));
        return QuorumRecovery.isUnconfirmed(image) ? config.withoutDeletions() : config;
    }

    /** Without the {@code delete} policy only compaction shrinks the log. */
    private static LogConfig.Retention retention(TopicConfig topic) {
        return topic.get(TopicKeys.CLEANUP_POLICY).contains("delete")
                ? new LogConfig.Retention(topic.get(TopicKeys.RETENTION_MS),
                        topic.get(TopicKeys.RETENTION_BYTES),
                        topic.get(TopicKeys.RETENTION_FROM_ARRIVAL_ENABLE))
                : LogConfig.Retention.FOR_EVER;
    }

    private LogConfig.Tiering tiering(TopicConfig topic) {
        LogConfig.Retention local = new LogConfig.Retention(
                local(topic, TopicKeys.LOCAL_RETENTION_MS, TopicKeys.RETENTION_MS),
                local(topic, TopicKeys.LOCAL_RETENTION_BYTES, TopicKeys.RETENTION_BYTES),
                topic.get(TopicKeys.RETENTION_FROM_ARRIVAL_ENABLE));
        LogConfig.CopyLag lag = new LogConfig.CopyLag(lag(topic, TopicKeys.REMOTE_COPY_LAG_MS, local.ms()),
                lag(topic, TopicKeys.REMOTE_COPY_LAG_BYTES, local.bytes()));
        LogConfig.BacklogLimit backlog = new LogConfig.BacklogLimit(
                broker.currentValue(TieringKeys.REMOTE_LOG_BACKLOG_MAX_DISK_PERCENT),
                broker.currentValue(TieringKeys.REMOTE_LOG_BACKLOG_POLICY).equals("delete")
                        && !isCompacted(topic));
        return new LogConfig.Tiering(topic.get(TopicKeys.REMOTE_STORAGE_ENABLE), local,
                !topic.get(TopicKeys.REMOTE_LOG_COPY_DISABLE),
                topic.get(TopicKeys.REMOTE_LOG_DELETE_ON_DISABLE), lag,
                backlog);
    }

    /** A negative lag stands for the local retention. */
    private static long lag(TopicConfig topic, ConfigKey<Long> key, long localRetention) {
        long value = topic.get(key);
        return value < 0 ? localRetention : value;
    }

    private static long local(TopicConfig topic, ConfigKey<Long> local, ConfigKey<Long> total) {
        long value = topic.get(local);
        return value == AS_TOTAL ? topic.get(total) : value;
    }

    private static LogConfig.Compaction compaction(TopicConfig topic) {
        return new LogConfig.Compaction(isCompacted(topic), topic.get(TopicKeys.MIN_CLEANABLE_DIRTY_RATIO),
                topic.get(TopicKeys.MIN_COMPACTION_LAG_MS), topic.get(TopicKeys.MAX_COMPACTION_LAG_MS),
                topic.get(TopicKeys.DELETE_RETENTION_MS), topic.get(TopicKeys.RETENTION_FROM_ARRIVAL_ENABLE));
    }

    private static boolean isCompacted(TopicConfig topic) {
        return topic.get(TopicKeys.CLEANUP_POLICY).contains("compact");
    }

    /**
     * Returns the segment age. Only closed segments are compacted, so a segment must be closed within
     * {@code max.compaction.lag.ms}.
     */
    private static long segmentMs(TopicConfig topic) {
        long ms = topic.get(TopicKeys.SEGMENT_MS);
        return isCompacted(topic) ? Math.min(ms, topic.get(TopicKeys.MAX_COMPACTION_LAG_MS)) : ms;
    }

    private static LogConfig.RecordRules recordRules(TopicConfig topic) {
        return new LogConfig.RecordRules(isCompacted(topic),
                topic.get(TopicKeys.MAX_DECOMPRESSED_MESSAGE_BYTES), compression(topic),
                SchemaRules.of(topic), scheduleHandling(topic));
    }

    /** A dead letter keeps the headers of its original, which may be a schedule. */
    private static ScheduleHandling scheduleHandling(TopicConfig topic) {
        if (topic.get(TopicKeys.SCHEDULER_ENABLE))
            return ScheduleHandling.DELIVER;
        return topic.source(TopicKeys.SCHEDULER_ENABLE) == ConfigSource.TOPIC_CONFIG
                || topic.get(TopicKeys.ERRORS_DEADLETTERQUEUE_GROUP_ENABLE) ? ScheduleHandling.STORE
                        : ScheduleHandling.REFUSE;
    }

    private static @Nullable Compression compression(TopicConfig topic) {
        return switch (topic.get(TopicKeys.COMPRESSION_TYPE)) {
            case "uncompressed" -> Compression.NONE;
            case "gzip" -> Compression.gzip().level(topic.get(TopicKeys.COMPRESSION_GZIP_LEVEL)).build();
            case "lz4" -> Compression.lz4().level(topic.get(TopicKeys.COMPRESSION_LZ4_LEVEL)).build();
            case "zstd" -> Compression.zstd().level(topic.get(TopicKeys.COMPRESSION_ZSTD_LEVEL)).build();
            case "snappy" -> Compression.snappy().build();
            default -> null;
        };
    }

    /**
     * Returns {@code min.insync.replicas} of a partition, limited by its number of replicas without those that a
     * reassignment is adding.
     */
    public static int minInsyncReplicas(TopicConfig topic, PartitionImage partition) {
        int settled = Math.max(1, partition.replicas().size() - partition.addingReplicas().size());
        return Math.clamp(topic.minInsyncReplicas(settled), 1, settled);
    }
}
