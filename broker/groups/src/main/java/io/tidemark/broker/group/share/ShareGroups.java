package io.tidemark.broker.group.share;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.coordinator.FieldWriter;
import io.tidemark.broker.coordinator.config.GroupConfigs;
import io.tidemark.broker.group.budget.GroupBudgets;
import io.tidemark.broker.group.classic.ClassicGroups;
import io.tidemark.broker.group.member.GroupRefusal;
import io.tidemark.broker.group.session.MemberSessions;
import io.tidemark.broker.group.session.MemberTimer;
import io.tidemark.broker.group.state.GroupKind;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupSizes;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.PartitionSet;
import io.tidemark.broker.group.state.StoredShareGroup;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.share.ShareKeys;
import io.tidemark.broker.share.SharePartitionId;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The share groups of one partition of {@code __consumer_offsets}; see the package. */
public final class ShareGroups {
    private final ClassicGroups classic;
    private final GroupBudgets budgets;
    private final MemberSessions<StoredShareGroup> sessions;
    private final ShareHeartbeats heartbeats;
    private final ShareDepartures departures;
    private final PartitionStates states;
    private final StateJobs jobs;
    private final ShareOffsets offsets;
    private final OffsetRequests offsetRequests;
    private final ShareDescriptions descriptions;

    /**
     * Creates the groups of a coordinator that is starting.
     *
     * @param classic the groups of the classic protocol, which keep their names
     * @param store carries out requests, whose results come back through {@link #onResult}
     */
    public ShareGroups(MetadataCache metadata, ClassicGroups classic, Consumer<ShareStateRequest> store,
            GroupBudgets budgets) {
        this.budgets = budgets;
        this.classic = classic;
        GroupConfigs configs = new GroupConfigs(metadata, ShareKeys.SHARE_SESSION_TIMEOUT_MS,
                ShareKeys.SHARE_HEARTBEAT_INTERVAL_MS, ShareKeys.SHARE_ASSIGNMENT_INTERVAL_MS);
        sessions = new MemberSessions<>(GroupKind.SHARE, GroupsState::shareGroup, configs, classic.history());
        jobs = new StateJobs(store);
        states = new PartitionStates(metadata, jobs);
        ShareRebalance rebalance = new ShareRebalance(metadata, configs);
        heartbeats = new ShareHeartbeats(metadata, configs, sessions, rebalance, states, jobs, budgets);
        departures = new ShareDepartures(sessions, rebalance);
        offsets = new ShareOffsets(sessions, rebalance, states, jobs);
        offsetRequests = new OffsetRequests(metadata, offsets);
        descriptions = new ShareDescriptions(metadata);
    }

    /** Restarts the sessions of all members, and continues with the deletion of states. */
    public void begin(CoordinatorStep<GroupsState, GroupRecord> step) {
        sessions.begin(step);
        cleanUp(step);
    }

    /** Deletes the states of topics that have been deleted. */
    public void cleanUp(CoordinatorStep<GroupsState, GroupRecord> step) {
        for (String groupId : step.newest().groupIds(GroupKind.SHARE))
            states.cleanUp(groupId, step);
    }

    /** Handles a timer of a share group; returns false for any other timer. */
    public boolean onTimer(Object name, CoordinatorStep<GroupsState, GroupRecord> step) {
        if (name instanceof CleanUpTimer(String groupId))
            states.cleanUp(groupId, step);
        else if (name instanceof MemberTimer timer && departures.onTimer(timer, step))
            forgetIfEmpty(timer.groupId());
        else
            return false;
        return true;
    }

    private void forgetIfEmpty(String groupId) {
        if (sessions.count(groupId) == 0)
            heartbeats.forget(groupId);
    }

    /** Handles the result of a request to the store, if it is one of this coordinator. */
    public void onResult(ShareStateRequest request, Map<SharePartitionId, Errors> failed,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        StateJobs.Result result = jobs.take(request);
        if (result == null)
            return;
        result.handle(failed, step);
        // Not all states may have been deleted, and others may have become obsolete meanwhile.
        step.setTimer(new CleanUpTimer(request.groupId()), PartitionStates.RETRY_MS);
    }

    /** Handles ShareGroupHeartbeat, by which members join, stay and leave. */
    public void heartbeat(ShareHeartbeat heartbeat, CoordinatorStep<GroupsState, GroupRecord> step) {
        GroupRefusal refusal = heartbeat.invalid();
        if (refusal == null)
            refusal = otherKind(heartbeat.body().groupId(), step);
        if (refusal != null) {
            heartbeat.refuse(refusal);
        } else if (heartbeat.isLeaving()) {
            departures.leave(heartbeat, step);
            forgetIfEmpty(heartbeat.body().groupId());
        } else {
            heartbeats.handle(heartbeat, step);
        }
    }

    /** Returns why a group cannot be a share group; null if it is one, or does not exist. */
    private @Nullable GroupRefusal otherKind(String groupId, CoordinatorStep<GroupsState, GroupRecord> step) {
        GroupKind kind = step.newest().kind(groupId);
        boolean isOther = kind == null ? classic.isInUse(groupId) : kind != GroupKind.SHARE;
        return isOther
                ? new GroupRefusal(Errors.GROUP_ID_NOT_FOUND, "Group " + groupId + " is not a share group.")
                : null;
    }

    public DescribedGroup describe(String groupId, CoordinatorStep<GroupsState, GroupRecord> step) {
        return descriptions.describe(groupId, step);
    }

    /** Returns the partitions that a group reads, or has read; none if it is not a share group. */
    public PartitionSet readPartitions(String groupId, CoordinatorStep<GroupsState, GroupRecord> step) {
        StoredShareGroup group = step.committed().shareGroup(groupId);
        return group == null ? PartitionSet.EMPTY : group.states().initialized();
    }

    public static List<ListedGroup> list(GroupsState committed) {
        return committed.list(GroupKind.SHARE, GroupsState::shareGroup, ShareDescriptions::state);
    }

    /** Handles AlterShareGroupOffsets for a group without members, which need not exist. */
    public void alterOffsets(AlterShareGroupOffsetsRequestData request,
            Consumer<AlterShareGroupOffsetsResponseData> callback,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        alter(request, offsets.hasMembers(request.groupId(), step), callback, step);
    }

    /** As {@link #alterOffsets}, for the offsets of a restore point. The group may have members that read other topics. */
    public void restoreOffsets(AlterShareGroupOffsetsRequestData request,
            Consumer<AlterShareGroupOffsetsResponseData> callback,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        alter(request,
                request.topics().stream()
                        .anyMatch(each -> isSubscribed(request.groupId(), each.topicName(), step)),
                callback, step);
    }

    /** Returns whether a member of a share group subscribes to a topic, which need not exist. */
    public static boolean isSubscribed(String groupId, String topic,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        StoredShareGroup group = step.newest().shareGroup(groupId);
        return group != null
                && group.members().values().stream().anyMatch(each -> each.topics().contains(topic));
    }

    private void alter(AlterShareGroupOffsetsRequestData request, boolean hasReaders,
            Consumer<AlterShareGroupOffsetsResponseData> callback,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        GroupRefusal refusal = FieldWriter.fits(request.groupId()) ? otherKind(request.groupId(), step)
                : new GroupRefusal(Errors.INVALID_GROUP_ID, "GroupId is too long.");
        if (refusal == null && !step.newest().exists(request.groupId())
                && !budgets.admitsToGroup(GroupSizes.ofEmptyGroup(request.groupId()), false))
            refusal = GroupRefusal.overBudget();
        if (refusal == null && hasReaders)
            refusal = new GroupRefusal(Errors.NON_EMPTY_GROUP, Errors.NON_EMPTY_GROUP.message());
        if (refusal == null)
            offsetRequests.alter(request, callback, step);
        else
            callback.accept(OffsetRequests.refusedAlter(refusal));
    }

    /** Handles DeleteShareGroupOffsets for a group without members. */
    public void deleteOffsets(DeleteShareGroupOffsetsRequestData request,
            Consumer<DeleteShareGroupOffsetsResponseData> callback,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        GroupRefusal refusal = otherKind(request.groupId(), step);
        if (refusal == null && step.newest().shareGroup(request.groupId()) == null)
            refusal = new GroupRefusal(Errors.GROUP_ID_NOT_FOUND,
                    "Group " + request.groupId() + " not found.");
        if (refusal == null)
            offsetRequests.delete(request, callback, step);
        else
            callback.accept(OffsetRequests.refusedDelete(refusal));
    }

    /** Deletes a share group without members, with the states of its partitions. */
    public void delete(String groupId, Consumer<Errors> callback,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        offsets.deleteGroup(groupId, callback, step);
    }

    /** Fails all pending requests. */
    public void end(Errors why) {
        jobs.end(why);
    }

    /** The timer that deletes states again which a group does not need any more. */
    private record CleanUpTimer(String groupId) {}
}
