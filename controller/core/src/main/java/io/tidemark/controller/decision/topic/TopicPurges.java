package io.tidemark.controller.decision.topic;

import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.DeletedTopicRules;
import io.tidemark.common.metadata.image.KeptTopic;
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
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Decides which deleted topics are kept, and purges those that are too old or too many. */
public final class TopicPurges implements Sweep {
    /** How often the active controller looks for topics to purge. */
    public static final long INTERVAL_MS = 5_000;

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
        if (rules(image, context.config()).whyNotKept(image, topic).isPresent())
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
        return rules(image, context.config()).due(image.deletions(), agreedMs, MAX_PURGES).stream()
                .map(each -> purge(each.topic(), each.reason(), each.topic().event().getFilesUntilMs(),
                        context))
                .toList();
    }

    static MetadataRecord purge(KeptTopic topic, String reason, long filesUntilMs, DecisionContext context) {
        return MetadataRecord.newBuilder()
                .setTopicPurged(TopicPurged.newBuilder().setTopicId(UuidValues.of(topic.id()))
                        .setAtMs(context.nowMs()).setFilesUntilMs(filesUntilMs).setReason(reason))
                .build();
    }

    private static DeletedTopicRules rules(ClusterImage image, NodeConfig node) {
        DynamicBrokerConfig settings = new DynamicBrokerConfig(node, Map.of(),
                image.configs().of(ConfigResource.CLUSTER_DEFAULT).values());
        return new DeletedTopicRules(settings.currentValue(ReplicationKeys.DELETED_TOPIC_RETENTION_MS),
                settings.currentValue(ReplicationKeys.DELETED_TOPIC_MAX_COUNT));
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
