package io.tidemark.broker.group.offset;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.committed.CommittedOffset;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Handles OffsetFetch. The member is not checked, and a group that does not exist is not an error. If stable offsets
 * are requested, a partition with a pending transactional offset gets a retriable error: a consumer that continued from
 * the offset before would process records twice (KIP-447).
 */
final class OffsetFetches {
    private static final long NOTHING_COMMITTED = -1;
    private static final CommittedOffset ZERO = new CommittedOffset(0, CommittedOffset.NO_LEADER_EPOCH, "",
            CommittedOffset.NO_TIMESTAMP, CommittedOffset.NO_TIMESTAMP, Uuid.ZERO_UUID,
            CommittedOffset.NOT_ON_COPY);

    private final Map<TopicPartition, CommittedOffset> offsets;
    private final Predicate<TopicPartition> isUnstable;
    private final Predicate<TopicPartition> beginsAtZero;

    private OffsetFetches(Map<TopicPartition, CommittedOffset> offsets,
            Predicate<TopicPartition> isUnstable, Predicate<TopicPartition> beginsAtZero) {
        this.offsets = offsets;
        this.isUnstable = isUnstable;
        this.beginsAtZero = beginsAtZero;
    }

    /**
     * Returns the offsets of one group.
     *
     * @param isStable whether only stable offsets are requested
     */
    static OffsetFetchResponseGroup fetch(OffsetFetchRequestGroup request, boolean isStable,
            OffsetPlaces places, NewPartitionOffsets newPartitions,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        String groupId = request.groupId();
        GroupsState committed = step.committed();
        // Unstable if pending in either state: just written, or its transaction has just ended.
        Predicate<TopicPartition> isPending = partition -> committed.pendingOffsets(groupId)
                .containsKey(partition)
                || step.newest().pendingOffsets(groupId).containsKey(partition);
        Set<TopicPartition> arriving = places.pendingTargets(groupId, committed);
        OffsetFetches fetches = new OffsetFetches(places.view(groupId, committed.offsets(groupId)),
                isStable ? isPending.or(arriving::contains) : _ -> false,
                newPartitions.beginsAtZero(groupId, committed));
        return new OffsetFetchResponseGroup().setGroupId(groupId)
                .setTopics(request.topics() == null ? fetches.all() : fetches.requested(request.topics()));
    }

    /** All offsets, sorted by topic. */
    private List<OffsetFetchResponseTopics> all() {
        List<OffsetFetchResponseTopics> topics = new ArrayList<>();
        offsets.forEach((partition, offset) -> {
            if (OffsetPlaces.isHidden(partition.topic()))
                return;
            if (topics.isEmpty() || !topics.getLast().name().equals(partition.topic()))
                topics.add(new OffsetFetchResponseTopics().setName(partition.topic()));
            topics.getLast().partitions().add(response(partition, offset));
        });
        return topics;
    }

    private List<OffsetFetchResponseTopics> requested(List<OffsetFetchRequestTopics> topics) {
        List<OffsetFetchResponseTopics> responses = new ArrayList<>(topics.size());
        for (OffsetFetchRequestTopics topic : topics) {
            OffsetFetchResponseTopics response = new OffsetFetchResponseTopics().setName(topic.name())
                    .setTopicId(topic.topicId());
            for (int number : topic.partitionIndexes()) {
                TopicPartition partition = new TopicPartition(topic.name(), number);
                CommittedOffset offset = OffsetPlaces.isHidden(topic.name()) ? null : offsets.get(partition);
                if (offset == null || !isOfTopic(offset, topic.topicId()))
                    offset = beginsAtZero.test(partition) ? ZERO : null;
                response.partitions().add(response(partition, offset));
            }
            responses.add(response);
        }
        return responses;
    }

    /** An offset of a deleted topic does not apply to a later one with the same name. */
    private static boolean isOfTopic(CommittedOffset offset, Uuid topicId) {
        return offset.topicId().equals(topicId) || offset.topicId().equals(Uuid.ZERO_UUID)
                || topicId.equals(Uuid.ZERO_UUID);
    }

    private OffsetFetchResponsePartitions response(TopicPartition partition,
            @Nullable CommittedOffset offset) {
        boolean unstable = isUnstable.test(partition);
        OffsetFetchResponsePartitions response = new OffsetFetchResponsePartitions()
                .setPartitionIndex(partition.partition())
                .setErrorCode((unstable ? Errors.UNSTABLE_OFFSET_COMMIT : Errors.NONE).code());
        return offset == null || unstable
                ? response.setCommittedOffset(NOTHING_COMMITTED)
                        .setCommittedLeaderEpoch(CommittedOffset.NO_LEADER_EPOCH).setMetadata("")
                : response.setCommittedOffset(offset.offset()).setCommittedLeaderEpoch(offset.leaderEpoch())
                        .setMetadata(offset.metadata());
    }
}
