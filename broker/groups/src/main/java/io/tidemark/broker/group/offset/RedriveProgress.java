package io.tidemark.broker.group.offset;

import io.tidemark.broker.group.committed.CommittedOffset;
import io.tidemark.broker.group.state.GroupKind;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.StoredGroup;
import io.tidemark.broker.share.ShareKeys;
import io.tidemark.common.id.AutomaticLetterTopic;
import io.tidemark.common.id.RedriveGroup;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.record.ConfigResourceType;
import org.apache.kafka.common.TopicPartition;

/**
 * Recognizes the offsets of a {@link RedriveGroup}. Without them, dead letters that were sent back would be due again,
 * so they neither expire nor go with a deleted group. The name alone is no evidence: a consumer may have it too.
 */
public final class RedriveProgress {
    private RedriveProgress() {}

    /** Returns whether a group is a redrive's and nothing else, and so belongs in no list of consumers. */
    public static boolean isGroup(String groupId, GroupsState state, ClusterImage image) {
        if (RedriveGroup.shareGroupOf(groupId).isEmpty() || state.kind(groupId) != GroupKind.CLASSIC)
            return false;
        StoredGroup stored = state.group(groupId);
        return (stored == null || stored.protocolType().isEmpty()) && state.offsets(groupId).entrySet()
                .stream().anyMatch(each -> isOffset(groupId, each.getKey(), each.getValue(), image));
    }

    static boolean isOffset(String groupId, TopicPartition partition, CommittedOffset offset,
            ClusterImage image) {
        return RedriveGroup.shareGroupOf(groupId)
                .filter(shareGroup -> offset.metadata().startsWith(RedriveGroup.MARK)
                        || hasLettersOf(shareGroup, partition.topic(), image))
                .isPresent();
    }

    private static boolean hasLettersOf(String shareGroup, String topic, ClusterImage image) {
        return topic.equals(image.configs().of(new ConfigResource(ConfigResourceType.GROUP, shareGroup))
                .value(ShareKeys.ERRORS_DEADLETTERQUEUE_TOPIC_NAME.name()))
                || AutomaticLetterTopic.parse(topic)
                        .filter(each -> each.groupPart().equals(AutomaticLetterTopic.groupPartOf(shareGroup)))
                        .isPresent();
    }
}
