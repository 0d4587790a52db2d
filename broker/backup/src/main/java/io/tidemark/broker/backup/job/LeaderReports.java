package io.tidemark.broker.backup.job;

import io.tidemark.broker.backup.store.PartitionId;
import io.tidemark.common.metadata.image.TopicImage;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/** Checks that a step was carried out for each partition, and by its true leader. */
public final class LeaderReports {
    private LeaderReports() {}

    public static LedPartition of(TopicIdPartition id, int leaderEpoch) {
        return LedPartition.newBuilder().setTopicId(id.topicId().toString()).setPartition(id.partition())
                .setLeaderEpoch(leaderEpoch).build();
    }

    /** Throws unless each partition of these topics was reported in its present leader epoch, and in no other. */
    public static void requireAll(Collection<TopicImage> topics, StepResult result) throws TransientFailure {
        requireAll(topics, topic -> topic.partitions().size(), result);
    }

    /** As the other method, for the first partitions of each topic. */
    public static void requireAll(Collection<TopicImage> topics, ToIntFunction<TopicImage> partitionCount,
            StepResult result) throws TransientFailure {
        requireLeaders(topics);
        Map<PartitionId, List<Integer>> epochs = result.getPartitionsList().stream()
                .collect(Collectors.groupingBy(
                        each -> new PartitionId(Uuid.fromString(each.getTopicId()), each.getPartition()),
                        Collectors.mapping(LedPartition::getLeaderEpoch, Collectors.toList())));
        for (TopicImage topic : topics) {
            for (int number = 0; number < partitionCount.applyAsInt(topic); number++) {
                if (!List.of(topic.partitions().get(number).leaderEpoch())
                        .equals(epochs.get(new PartitionId(topic.id(), number))))
                    throw new TransientFailure("The leader of " + topic.name() + "-" + number
                            + " has changed, or is not ready.");
            }
        }
    }

    /** Throws if a partition of these topics is offline. */
    public static void requireLeaders(Collection<TopicImage> topics) throws TransientFailure {
        for (TopicImage topic : topics) {
            for (int number = 0; number < topic.partitions().size(); number++) {
                if (!topic.partitions().get(number).hasLeader())
                    throw new TransientFailure("The partition " + topic.name() + "-" + number
                            + " has no leader: check 'tidemark cluster status'.");
            }
        }
    }
}
