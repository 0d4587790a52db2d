package io.tidemark.broker.backup.job;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import org.apache.kafka.common.TopicIdPartition;

/** The topic that a job was using has been deleted. */
public final class DeletedTopicFailure extends TransientFailure {
    private static final long serialVersionUID = 1;

    public DeletedTopicFailure(String topic) {
        super("The topic " + topic + " was deleted.");
    }

    /** Returns whether a partition was deleted in a leader epoch or later, even if it was undeleted since. */
    public static boolean wasDeleted(ClusterImage image, TopicIdPartition id, int leaderEpoch) {
        PartitionImage known = image.topics().partition(id.topicId(), id.partition());
        if (known != null && known.leaderEpoch() == leaderEpoch)
            return false;
        return image.topics().topic(id.topicId()) == null || image.deletions().of(id.topicId()).stream()
                .anyMatch(each -> id.partition() < each.getPartitions()
                        && leaderEpoch <= each.getLeaderEpoch());
    }
}
