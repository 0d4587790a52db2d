package io.tidemark.broker.group.offset;

import io.tidemark.broker.coordinator.AppendErrors;
import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.state.CommittedOffset;
import io.tidemark.broker.group.state.GroupKind;
import io.tidemark.broker.group.state.GroupMembers;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.StoredGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponsePartition;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponseTopic;
import org.apache.kafka.common.protocol.Errors;

/**
 * Handles OffsetDelete and DeleteGroups, and deleted topics. Pending transactional offsets are deleted, too.
 */
public final class OffsetDeletions {
    /** The protocol type of consumers, whose subscriptions are readable. */
    private static final String CONSUMERS = "consumer";

    private final GroupMembers members;

    OffsetDeletions(GroupMembers members) {
        this.members = members;
    }

    /** Deletes offsets of topics that no member subscribes to (KIP-496). */
    public void delete(OffsetDeleteRequestData request, Consumer<OffsetDeleteResponseData> callback,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        Errors error = mayDelete(request.groupId(), step.newest());
        if (error != Errors.NONE) {
            callback.accept(new OffsetDeleteResponseData().setErrorCode(error.code()));
            return;
        }
        List<GroupRecord> records = tombstones(request, step.newest());
        OffsetDeleteResponseData response = response(request);
        if (records.isEmpty())
            callback.accept(response);
        else
            step.appendInParts(records,
                    (failure, _) -> callback.accept(failure == Errors.NONE ? response
                            : new OffsetDeleteResponseData().setErrorCode(
                                    AppendErrors.toClient(failure, Errors.UNKNOWN_SERVER_ERROR).code())));
    }

    private Errors mayDelete(String groupId, GroupsState state) {
        if (groupId.isEmpty())
            return Errors.INVALID_GROUP_ID;
        if (state.kind(groupId) == GroupKind.SHARE)
            return Errors.GROUP_ID_NOT_FOUND;
        if (!members.isInUse(groupId))
            return state.groupIds().contains(groupId) ? Errors.NONE : Errors.GROUP_ID_NOT_FOUND;
        StoredGroup group = state.group(groupId);
        return group == null || group.protocolType().equals(CONSUMERS) ? Errors.NONE : Errors.NON_EMPTY_GROUP;
    }

    private List<GroupRecord> tombstones(OffsetDeleteRequestData request, GroupsState state) {
        String groupId = request.groupId();
        Set<TopicPartition> existing = newest(groupId, state).keySet();
        List<GroupRecord> records = new ArrayList<>();
        for (OffsetDeleteRequestTopic topic : request.topics())
            if (!isRead(groupId, topic.name()))
            for (OffsetDeleteRequestPartition partition : topic.partitions()) {
                TopicPartition deleted = new TopicPartition(topic.name(), partition.partitionIndex());
                if (existing.contains(deleted))
                    records.add(new GroupRecord.OffsetDeleted(groupId, deleted));
            }
        return records;
    }

    /** The latest offset of each partition, committed or pending in a transaction. */
    private static NavigableMap<TopicPartition, CommittedOffset> newest(String groupId, GroupsState state) {
        if (state.pendingOffsets(groupId).isEmpty())
            return state.offsets(groupId);
        NavigableMap<TopicPartition, CommittedOffset> newest = new TreeMap<>(state.offsets(groupId));
        state.pendingOffsets(groupId)
                .forEach((partition, waiting) -> newest.put(partition, waiting.getLast().offset()));
        return newest;
    }

    private boolean isRead(String groupId, String topic) {
        return members.isInUse(groupId) && members.isSubscribed(groupId, topic);
    }

    private OffsetDeleteResponseData response(OffsetDeleteRequestData request) {
        OffsetDeleteResponseData response = new OffsetDeleteResponseData();
        for (OffsetDeleteRequestTopic topic : request.topics()) {
            Errors error = isRead(request.groupId(), topic.name()) ? Errors.GROUP_SUBSCRIBED_TO_TOPIC
                    : Errors.NONE;
            OffsetDeleteResponseTopic topicResponse = new OffsetDeleteResponseTopic().setName(topic.name());
            for (OffsetDeleteRequestPartition partition : topic.partitions())
                topicResponse.partitions().add(new OffsetDeleteResponsePartition()
                        .setPartitionIndex(partition.partitionIndex()).setErrorCode(error.code()));
            response.topics().add(topicResponse);
        }
        return response;
    }

    /** Deletes a group without members, with its offsets. */
    public void deleteGroup(String groupId, Consumer<Errors> callback,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        GroupsState state = step.newest();
        if (members.isInUse(groupId)) {
            callback.accept(Errors.NON_EMPTY_GROUP);
            return;
        }
        List<GroupRecord> records = tombstones(groupId, state);
        if (records.isEmpty()) {
            callback.accept(Errors.GROUP_ID_NOT_FOUND);
            return;
        }
        step.appendInParts(records, (error, _) -> {
            // A member may have joined meanwhile; then the group exists again.
            if (error == Errors.NONE && !members.isInUse(groupId))
                members.removeGroup(groupId);
            callback.accept(AppendErrors.toClient(error, Errors.UNKNOWN_SERVER_ERROR));
        });
    }

    /**
     * The group's own tombstone comes last: after a crash half way the group still exists, and can be deleted again.
     */
    private static List<GroupRecord> tombstones(String groupId, GroupsState state) {
        Set<TopicPartition> partitions = newest(groupId, state).keySet();
        List<GroupRecord> records = new ArrayList<>(partitions.size() + 1);
        for (TopicPartition partition : partitions)
            records.add(new GroupRecord.OffsetDeleted(groupId, partition));
        records.addAll(state.tombstones(groupId));
        return records;
    }

    /** Deletes the offsets of a deleted topic, so that a new topic with the same name starts without any. */
    public void topicDeleted(String topic, Uuid topicId, CoordinatorStep<GroupsState, GroupRecord> step) {
        GroupsState state = step.newest();
        List<GroupRecord> records = new ArrayList<>();
        TopicPartition first = new TopicPartition(topic, 0);
        TopicPartition last = new TopicPartition(topic, Integer.MAX_VALUE);
        for (String groupId : state.groupIds())
            newest(groupId, state).subMap(first, true, last, true).forEach((partition, offset) -> {
                if (isOfTopic(offset, topicId))
                    records.add(new GroupRecord.OffsetDeleted(groupId, partition));
            });
        if (!records.isEmpty())
            // After an error the offsets stay until they expire.
            step.appendInParts(records, (_, _) -> {});
    }

    private static boolean isOfTopic(CommittedOffset offset, Uuid topicId) {
        return offset.topicId().equals(topicId) || offset.topicId().equals(Uuid.ZERO_UUID);
    }
}
