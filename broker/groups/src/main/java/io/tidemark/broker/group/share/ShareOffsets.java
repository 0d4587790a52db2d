package io.tidemark.broker.group.share;

import io.tidemark.broker.coordinator.AppendErrors;
import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.session.MemberSessions;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.PartitionSet;
import io.tidemark.broker.group.state.ShareGroupRecord.StatesChanged;
import io.tidemark.broker.group.state.StoredShareGroup;
import io.tidemark.broker.group.state.StoredStates;
import io.tidemark.broker.share.SharePartitionId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;

/**
 * Changes what a share group has read: sets its offsets, deletes them, or deletes the group with all that is stored for it.
 */
final class ShareOffsets {
    /**
     * The result of a change.
     *
     * @param error of the whole request; NONE if each partition or topic has its own result
     * @param failed the partitions with errors; all others have succeeded
     */
    record Result(Errors error, Map<SharePartitionId, Errors> failed) {
        static Result refused(Errors error) {
            return new Result(error, Map.of());
        }
    }

    private final MemberSessions<StoredShareGroup> sessions;
    private final ShareRebalance rebalance;
    private final PartitionStates states;
    private final StateJobs jobs;

    ShareOffsets(MemberSessions<StoredShareGroup> sessions, ShareRebalance rebalance, PartitionStates states,
            StateJobs jobs) {
        this.sessions = sessions;
        this.rebalance = rebalance;
        this.states = states;
        this.jobs = jobs;
    }

    boolean hasMembers(String groupId, CoordinatorStep<GroupsState, GroupRecord> step) {
        StoredShareGroup group = step.newest().shareGroup(groupId);
        return (group != null && !group.members().isEmpty()) || sessions.count(groupId) > 0;
    }

    /** Returns why the offsets of a group cannot be deleted now; NONE if they can. */
    private Errors check(String groupId, CoordinatorStep<GroupsState, GroupRecord> step) {
        if (hasMembers(groupId, step))
            return Errors.NON_EMPTY_GROUP;
        // Clients repeat the request after a pause.
        return jobs.isRunning(groupId) ? Errors.COORDINATOR_LOAD_IN_PROGRESS : Errors.NONE;
    }

    /**
     * Sets the offsets at which a group begins to read; creates the group if there is none.
     *
     * @param offsets by partition; the partitions exist, and no member reads them
     */
    void alter(String groupId, Map<SharePartitionId, Long> offsets, Consumer<Result> callback,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        StoredShareGroup known = step.newest().shareGroup(groupId);
        StoredShareGroup group = Objects.requireNonNullElse(known, StoredShareGroup.NOTHING);
        Errors error = jobs.isRunning(groupId) || !group.states().deleting().isEmpty()
                ? Errors.COORDINATOR_LOAD_IN_PROGRESS : Errors.NONE;
        if (error != Errors.NONE || offsets.isEmpty()) {
            callback.accept(Result.refused(error));
            return;
        }
        PartitionSet partitions = partitions(offsets.keySet());
        ShareGroupChange change = new ShareGroupChange(groupId, group);
        rebalance.update(change, known != null, step.wallMs());
        // If the request fails, the group still has what was initialized before.
        StoredStates after = group.states().initializing(partitions.minus(group.states().initialized()),
                states.names(partitions.topicIds()));
        if (!after.equals(group.states()))
            change.add(new StatesChanged(groupId, after));
        ShareStateRequest request = ShareStateRequest.initialize(groupId, partitions, change.group().epoch(),
                each -> Objects.requireNonNull(offsets.get(each)));
        jobs.begin(request, (failed, later) -> {
            PartitionSet done = partitions.minus(partitions(failed.keySet()));
            change(groupId, before -> before.initialized(done), new Result(Errors.NONE, failed), callback,
                    later);
        }, why -> callback.accept(Result.refused(why)));
        send(change, request, callback, step);
    }

    private static PartitionSet partitions(Set<SharePartitionId> ids) {
        Map<Uuid, List<Integer>> numbers = new HashMap<>();
        ids.forEach(each -> numbers.computeIfAbsent(each.topicId(), _ -> new ArrayList<>())
                .add(each.partition()));
        return PartitionSet.of(numbers);
    }

    private void send(ShareGroupChange change, ShareStateRequest request, Consumer<Result> callback,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        step.appendInParts(change.records(), (error, _) -> {
            jobs.send(request, error);
            if (error != Errors.NONE)
                callback.accept(Result.refused(AppendErrors.toClient(error, Errors.UNKNOWN_SERVER_ERROR)));
        });
    }

    /** Changes the record of the group's states, and responds once that is committed. */
    private static void change(String groupId, UnaryOperator<StoredStates> next,
            Result result, Consumer<Result> callback, CoordinatorStep<GroupsState, GroupRecord> step) {
        StoredShareGroup group = step.newest().shareGroup(groupId);
        StoredStates before = group == null ? StoredStates.NONE : group.states();
        StoredStates after = next.apply(before);
        if (after.equals(before))
            callback.accept(result);
        else
            step.append(List.of(new StatesChanged(groupId, after)),
                    (error, _) -> callback.accept(error == Errors.NONE ? result
                            : Result.refused(AppendErrors.toClient(error, Errors.UNKNOWN_SERVER_ERROR))));
    }

    /**
     * Deletes the offsets of some topics. The group reads them as new ones when it subscribes to them again.
     *
     * @param topicIds topics of which the group has offsets
     */
    void delete(String groupId, Set<Uuid> topicIds, Consumer<Result> callback,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        StoredShareGroup group = Objects.requireNonNullElse(step.newest().shareGroup(groupId),
                StoredShareGroup.NOTHING);
        Errors error = check(groupId, step);
        if (error != Errors.NONE || topicIds.isEmpty()) {
            callback.accept(Result.refused(error));
            return;
        }
        delete(groupId, group, topicIds, callback, (failed, later) -> {
            Set<Uuid> done = new HashSet<>(topicIds);
            done.removeAll(PartitionStates.topicIds(failed));
            change(groupId, before -> before.deleted(done), new Result(Errors.NONE, failed), callback, later);
        }, step);
    }

    private void delete(String groupId, StoredShareGroup group, Set<Uuid> topicIds, Consumer<Result> callback,
            StateJobs.Result then, CoordinatorStep<GroupsState, GroupRecord> step) {
        ShareStateRequest request = ShareStateRequest.delete(groupId, states.stored(group, topicIds));
        ShareGroupChange change = new ShareGroupChange(groupId, group);
        change.add(new StatesChanged(groupId, group.states().deleting(topicIds)));
        jobs.begin(request, then, why -> callback.accept(Result.refused(why)));
        send(change, request, callback, step);
    }

    /** Deletes a group without members, with the states of its partitions. */
    void deleteGroup(String groupId, Consumer<Errors> callback,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        StoredShareGroup group = Objects.requireNonNull(step.newest().shareGroup(groupId));
        Errors error = check(groupId, step);
        if (error != Errors.NONE) {
            callback.accept(error);
            return;
        }
        Set<Uuid> topicIds = group.states().names().keySet();
        if (topicIds.isEmpty())
            tombstones(groupId, callback, step);
        else
            delete(groupId, group, topicIds, result -> callback.accept(result.error()), (failed, later) -> {
                if (failed.isEmpty())
                    tombstones(groupId, callback, later);
                else
                    callback.accept(failed.values().iterator().next());
            }, step);
    }

    /** Deletes the group's records, unless a member has joined meanwhile. */
    private void tombstones(String groupId, Consumer<Errors> callback,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        StoredShareGroup group = step.newest().shareGroup(groupId);
        if (group == null || !group.members().isEmpty()) {
            callback.accept(group == null ? Errors.GROUP_ID_NOT_FOUND : Errors.NON_EMPTY_GROUP);
            return;
        }
        step.append(group.tombstones(groupId), (error, _) -> callback
                .accept(AppendErrors.toClient(error, Errors.UNKNOWN_SERVER_ERROR)));
    }
}
