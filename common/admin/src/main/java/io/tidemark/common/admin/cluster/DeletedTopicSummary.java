package io.tidemark.common.admin.cluster;

import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.status.DeletedTopicDescription;
import java.util.List;

/**
 * A deleted topic that can be undeleted.
 *
 * @param keptUntilMs when it is purged at the latest, in milliseconds since 1970
 * @param brokers those that have its replicas
 * @param nameTaken whether another topic has its name now
 */
public record DeletedTopicSummary(String topic, String id, int partitions, long deletedAtMs, long keptUntilMs,
        List<Integer> brokers, boolean nameTaken) {
    static DeletedTopicSummary of(DeletedTopicDescription topic, long retentionMs) {
        long atMs = topic.getDeletedAtMs();
        return new DeletedTopicSummary(topic.getTopic(), UuidValues.toUuid(topic.getTopicId()).toString(),
                topic.getPartitions(),
                atMs, atMs + Math.min(retentionMs, Long.MAX_VALUE - atMs),
                List.copyOf(topic.getBrokersList()), topic.getNameTaken());
    }
}
