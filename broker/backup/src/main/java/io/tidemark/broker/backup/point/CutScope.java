package io.tidemark.broker.backup.point;

import io.tidemark.broker.backup.job.DeletedTopicFailure;
import io.tidemark.broker.backup.job.LeaderReports;
import io.tidemark.broker.backup.job.StepResult;
import io.tidemark.broker.backup.job.TransientFailure;
import io.tidemark.common.id.RegistryTopic;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.TopicIdPartition;

/**
 * The topics and partitions of a cut. None of its commits or offsets can depend on what was created, undeleted or
 * restored after they were noted, so it leaves that out. Only the schemas count whenever they come, since any record
 * may need them.
 *
 * @param paused the image after the offsets were noted, and before the ends were
 * @param image newer than the cut
 */
record CutScope(ClusterImage paused, ClusterImage image, String excludedTopics) {
    List<TopicImage> topics() {
        return TopicScope.saved(image, excludedTopics).stream()
                .filter(each -> hasLasted(each) || each.name().equals(RegistryTopic.NAME)).toList();
    }

    private boolean hasLasted(TopicImage topic) {
        PartitionImage first = paused.topics().partition(topic.id(), 0);
        return first != null && !paused.mirrors().isBeingRestored(topic.id())
                && !DeletedTopicFailure.wasDeleted(image,
                        new TopicIdPartition(topic.id(), 0, topic.name()), first.leaderEpoch());
    }

    int partitionCount(TopicImage topic) {
        return Objects.requireNonNullElse(paused.topics().topic(topic.id()), topic).partitions().size();
    }

    /** Throws unless the reports prove that no other broker has led any part of the cut. */
    void requireNoted(StepResult noted) throws TransientFailure {
        LeaderReports.requireAll(TopicScope.inCut(image, topics()), this::partitionCount, noted);
    }
}
