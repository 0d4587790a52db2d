package io.tidemark.controller.decision.topic;

import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.KeptTopic;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.TopicDeleted;
import io.tidemark.common.metadata.record.TopicKept;
import io.tidemark.common.metadata.record.TopicPurged;
import io.tidemark.common.metadata.record.UuidValue;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.Sweep;
import io.tidemark.controller.decision.config.TopicConfigs;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.internals.Topic;

/** Decides which deleted topics are kept, and purges those that are too old or too many. */
public final class TopicPurges implements Sweep {
    /** How often the active controller looks for topics to purge. */
    public static final long INTERVAL_MS = 5_000;

    /** Bounds the heap of the kept topics, which no budget counts, to a few MiB. The newest topic may have more. */
    static final int MAX_PARTITIONS = 100_000;

    /** The purges of one decision fit into the room that {@link BoundedBatch} leaves in an entry of the log. */
    private static final int MAX_PURGES = 300;

    private final long agreedMs;
    private boolean isDone;

    /** @param agreedMs the time by which topics expire: no later than most nodes agree on */
    public TopicPurges(long agreedMs) {
        this.agreedMs = agreedMs;
    }

    /** Returns the event that deletes a topic, and keeps it if possible. */
    static MetadataRecord deletion(ClusterImage image, TopicImage topic, TopicConfigs configs,
            DecisionContext context) {
        UuidValue id = UuidValues.of(topic.id());
        MirroredTopicChanged mirrored = image.mirrors().topic(topic.id());
        // Coordinators start anew on the successor of an internal topic, so its old state must never return.
        // An unfinished restore would return as if it were complete.
        if (image.features().level(KnownFeatures.METADATA_VERSION) < KnownFeatures.WITH_DELETED_TOPICS
                || Topic.isInternal(topic.name()) || image.mirrors().isBeingRestored(topic.id())
                || settings(image, context.config())
                        .currentValue(ReplicationKeys.DELETED_TOPIC_RETENTION_MS) == 0)
            return MetadataRecord.newBuilder().setTopicDeleted(TopicDeleted.newBuilder().setTopicId(id))
                    .build();
        long delayMs = Math.min(configs.of(topic).get(TopicKeys.FILE_DELETE_DELAY_MS),
                Long.MAX_VALUE - context.nowMs());
        TopicKept.Builder event = TopicKept.newBuilder().setTopicId(id).setAtMs(context.nowMs())
                .setFilesUntilMs(context.nowMs() + delayMs);
        return MetadataRecord.newBuilder()
                .setTopicKept(mirrored == null ? event : event.setMirrored(mirrored)).build();
    }

    /** Returns deletions, followed by the purges that make room for them. */
    static List<MetadataRecord> withPurges(ClusterImage image, List<MetadataRecord> deletions,
            DecisionContext context) {
        if (deletions.stream().noneMatch(MetadataRecord::hasTopicKept))
            return deletions;
        ClusterImage after = image.replay(deletions, image.endOffset()).after();
        return Stream.concat(deletions.stream(), due(after, 0, context).stream()).toList();
    }

    private static List<MetadataRecord> due(ClusterImage image, long agreedMs, DecisionContext context) {
        if (QuorumRecovery.isUnconfirmed(image)) // a topic may have been undeleted since
            return List.of();
        DynamicBrokerConfig settings = settings(image, context.config());
        long retentionMs = settings.currentValue(ReplicationKeys.DELETED_TOPIC_RETENTION_MS);
        int maxCount = settings.currentValue(ReplicationKeys.DELETED_TOPIC_MAX_COUNT);
        Iterator<KeptTopic> kept = image.deletions().oldestKept().limit(MAX_PURGES).iterator();
        int partitions = image.deletions().keptPartitions();
        List<MetadataRecord> purges = new ArrayList<>();
        while (kept.hasNext()) {
            KeptTopic oldest = kept.next();
            int count = image.deletions().keptById().size() - purges.size();
            String reason;
            if (agreedMs - oldest.deletedAtMs() >= retentionMs)
                reason = "deleted.topic.retention.ms has passed";
            else if (count > maxCount)
                reason = "deleted.topic.max.count is reached";
            else if (partitions > MAX_PARTITIONS && count > 1)
                reason = "deleted topics have over " + MAX_PARTITIONS + " partitions";
            else
                break;
            purges.add(purge(oldest, reason, oldest.event().getFilesUntilMs(), context));
            partitions -= oldest.topic().partitions().size();
        }
        return purges;
    }

    static MetadataRecord purge(KeptTopic topic, String reason, long filesUntilMs, DecisionContext context) {
        return MetadataRecord.newBuilder()
                .setTopicPurged(TopicPurged.newBuilder().setTopicId(UuidValues.of(topic.id()))
                        .setAtMs(context.nowMs()).setFilesUntilMs(filesUntilMs).setReason(reason))
                .build();
    }

    private static DynamicBrokerConfig settings(ClusterImage image, NodeConfig node) {
        return new DynamicBrokerConfig(node, Map.of(),
                image.configs().of(ConfigResource.CLUSTER_DEFAULT).values());
    }

    @Override
    public List<MetadataRecord> step(ClusterImage image, DecisionContext context) {
        List<MetadataRecord> purges = due(image, agreedMs, context);
        isDone = purges.size() < MAX_PURGES;
        return purges;
    }

    @Override
    public boolean isDone() {
        return isDone;
    }

    @Override
    public String toString() {
        return "the purge of deleted topics";
    }
}
