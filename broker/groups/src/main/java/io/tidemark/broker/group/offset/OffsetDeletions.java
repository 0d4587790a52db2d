package io.tidemark.broker.group.offset;

import io.tidemark.broker.coordinator.AppendErrors;
import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.committed.OffsetTable;
import io.tidemark.broker.group.state.GroupKind;
import io.tidemark.broker.group.state.GroupMembers;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.StoredGroup;
import io.tidemark.common.metadata.image.ClusterImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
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
    private final Supplier<ClusterImage> images;
    private final ObsoleteOffsets obsolete = new ObsoleteOffsets();

    OffsetDeletions(GroupMembers members, Supplier<ClusterImage> images) {
        this.members = members;
        this.images = images;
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
        if (!members.hasMembers(groupId))
            return state.exists(groupId) ? Errors.NONE : Errors.GROUP_ID_NOT_FOUND;
        StoredGroup group = state.group(groupId);
        return group == null || group.protocolType().equals(CONSUMERS) ? Errors.NONE : Errors.NON_EMPTY_GROUP;
    }

    private List<GroupRecord> tombstones(OffsetDeleteRequestData request, GroupsState state) {
        String groupId = request.groupId();
        List<GroupRecord> records = new ArrayList<>();
        for (OffsetDeleteRequestTopic topic : request.topics()) {
            if (!isRead(groupId, topic.name()))
                for (OffsetDeleteRequestPartition partition : topic.partitions()) {
                    TopicPartition deleted = new TopicPartition(topic.name(), partition.partitionIndex());
                    if (state.offsets(groupId).containsKey(deleted)
                            || state.pendingOffsets(groupId).containsKey(deleted))
                        records.add(new GroupRecord.OffsetDeleted(groupId, deleted));
                }
        }
        return records;
    }

    private boolean isRead(String groupId, String topic) {
        return members.hasMembers(groupId) && members.isSubscribed(groupId, topic);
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

    /** Deletes a group without members, with its offsets except {@link RedriveProgress}. */
    public void deleteGroup(String groupId, Consumer<Errors> callback,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        GroupsState state = step.newest();
        if (members.hasMembers(groupId)) {
            callback.accept(Errors.NON_EMPTY_GROUP);
            return;
        }
        if (RedriveProgress.isGroup(groupId, state, images.get())) {
            callback.accept(Errors.POLICY_VIOLATION);
            return;
        }
        List<GroupRecord> records = tombstones(groupId, state);
        if (records.isEmpty()) {
            callback.accept(Errors.GROUP_ID_NOT_FOUND);
            return;
        }
        step.appendInParts(records, (error, _) -> {
            // A member may have joined meanwhile; then the group exists again.
            if (error == Errors.NONE && !members.hasMembers(groupId))
                members.removeGroup(groupId);
            callback.accept(AppendErrors.toClient(error, Errors.UNKNOWN_SERVER_ERROR));
        });
    }

    /**
     * The group's own tombstone comes last: after a crash half way the group still exists, and can be deleted again.
     */
    private List<GroupRecord> tombstones(String groupId, GroupsState state) {
        Set<TopicPartition> partitions = new TreeSet<>(OffsetTable.BY_NAME);
        state.pendingOffsets(groupId).forEach((partition, pending) -> {
            if (!RedriveProgress.isOffset(groupId, partition, pending.getLast().offset(), images.get()))
                partitions.add(partition);
        });
        state.offsets(groupId).forEach((partition, offset) -> {
            if (RedriveProgress.isOffset(groupId, partition, offset, images.get()))
                partitions.remove(partition);
            else
                partitions.add(partition);
        });
        List<GroupRecord> records = new ArrayList<>(partitions.size() + 1);
        for (TopicPartition partition : partitions)
            records.add(new GroupRecord.OffsetDeleted(groupId, partition));
        records.addAll(state.tombstones(groupId));
        return records;
    }

    /** Deletes the offsets of a deleted topic; see {@link ObsoleteOffsets}. */
    public void topicDeleted(String topic, Uuid topicId, CoordinatorStep<GroupsState, GroupRecord> step) {
        obsolete.add(topic, topicId, step);
    }

    /** Handles a timer of this class; returns false for any other timer. */
    boolean onTimer(Object name, CoordinatorStep<GroupsState, GroupRecord> step) {
        return obsolete.onTimer(name, step);
    }
}
