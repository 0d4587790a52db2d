package io.tidemark.broker.group.state;

import io.tidemark.broker.group.member.SenderIdentity.Roster;
import io.tidemark.broker.group.state.ConsumerGroupRecord.TargetEpoch;
import io.tidemark.broker.group.state.StreamsGroupRecord.MemberTasksChanged;
import io.tidemark.broker.group.state.StreamsGroupRecord.StreamsEpoch;
import io.tidemark.broker.group.state.StreamsGroupRecord.StreamsEpochChanged;
import io.tidemark.broker.group.state.StreamsGroupRecord.StreamsMemberChanged;
import io.tidemark.broker.group.state.StreamsGroupRecord.TargetTasksChanged;
import io.tidemark.broker.group.state.StreamsGroupRecord.TargetTasksCompleted;
import io.tidemark.broker.group.state.StreamsGroupRecord.TopologyChanged;
import io.tidemark.broker.group.topology.StreamsTopology;
import io.tidemark.broker.group.topology.TaskId;
import io.tidemark.broker.group.topology.Tasks;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.PMap;
import org.pcollections.PSet;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * A streams group (KIP-1071) as its records describe it: the application, the members, the tasks that each should have,
 * and those that it has. Immutable; a change copies only what it affects.
 *
 * @param topology null until a member has described it
 * @param targets the tasks that each member should have
 * @param tasks the tasks that each member has
 * @param holders the members that have each task, in any role
 */
public record StoredStreamsGroup(StreamsEpoch groupEpoch, TargetEpoch target,
        @Nullable StreamsTopology topology, PSortedMap<String, StreamsMember> members,
        PMap<String, Tasks> targets, PMap<String, MemberTasks> tasks, PMap<TaskId, PSet<String>> holders,
        MemberIndex byInstance)
        implements
            AssignedGroup,
            Roster {
    /** A group without any record; it does not exist. */
    public static final StoredStreamsGroup NOTHING = new StoredStreamsGroup(
            new StreamsEpoch(0, 0, -1, Collections.emptySortedMap()), new TargetEpoch(0, 0), null,
            TreePMap.empty(), HashTreePMap.empty(), HashTreePMap.empty(), HashTreePMap.empty(),
            MemberIndex.EMPTY);

    @Override
    public int epoch() {
        return groupEpoch.epoch();
    }

    @Override
    public String kind() {
        return "streams";
    }

    @Override
    public @Nullable String memberOf(@Nullable String instanceId) {
        return byInstance.first(instanceId);
    }

    @Override
    public boolean isReplaceable(String memberId) {
        return memberEpoch(memberId) == MemberAssignment.LEFT_FOR_A_WHILE;
    }

    @Override
    public int memberEpoch(String memberId) {
        return tasks(memberId).epoch();
    }

    @Override
    public int previousMemberEpoch(String memberId) {
        return tasks(memberId).previousEpoch();
    }

    /** The tasks that a member should have. */
    public Tasks target(String memberId) {
        return targets.getOrDefault(memberId, Tasks.NONE);
    }

    /** The tasks that a member has. */
    public MemberTasks tasks(String memberId) {
        return tasks.getOrDefault(memberId, MemberTasks.NONE);
    }

    /** Returns the members that have a task, in any role. */
    public Set<String> holders(TaskId task) {
        return holders.getOrDefault(task, HashTreePSet.empty());
    }

    /** Whether all topics of the application are there. */
    public boolean isReady() {
        return topology != null && topology.epoch() == groupEpoch.validatedTopologyEpoch();
    }

    /** Returns the records that delete the group, which must have no members. */
    public List<GroupRecord> tombstones(String groupId) {
        return List.of(new TargetTasksCompleted(groupId, null), new TopologyChanged(groupId, null),
                new StreamsEpochChanged(groupId, null));
    }

    /** Whether no record is left of the group. */
    boolean isNothing() {
        return equals(NOTHING);
    }

    // ---- replay

    /** Returns the group after one more record. */
    public StoredStreamsGroup with(StreamsGroupRecord record) {
        return switch (record) {
            case StreamsEpochChanged changed ->
                new StoredStreamsGroup(Objects.requireNonNullElse(changed.value(), NOTHING.groupEpoch),
                        target, topology, members, targets, tasks, holders, byInstance);
            case TargetTasksCompleted completed -> new StoredStreamsGroup(groupEpoch,
                    Objects.requireNonNullElse(completed.value(), NOTHING.target), topology, members, targets,
                    tasks, holders, byInstance);
            case TopologyChanged changed -> new StoredStreamsGroup(groupEpoch, target, changed.value(),
                    members, targets, tasks, holders, byInstance);
            case StreamsMemberChanged changed -> with(changed);
            case TargetTasksChanged changed -> new StoredStreamsGroup(groupEpoch, target, topology, members,
                    changed.value() == null ? targets.minus(changed.memberId())
                            : targets.plus(changed.memberId(), changed.value()),
                    tasks, holders, byInstance);
            case MemberTasksChanged changed -> with(changed);
        };
    }

    private StoredStreamsGroup with(StreamsMemberChanged changed) {
        String memberId = changed.memberId();
        StreamsMember before = members.get(memberId);
        StreamsMember after = changed.value();
        return new StoredStreamsGroup(groupEpoch, target, topology,
                after == null ? members.minus(memberId) : members.plus(memberId, after), targets, tasks,
                holders,
                byInstance.changed(memberId, before == null ? null : before.instanceId(),
                        after == null ? null : after.instanceId()));
    }

    private StoredStreamsGroup with(MemberTasksChanged changed) {
        String memberId = changed.memberId();
        Set<TaskId> before = held(tasks(memberId));
        Set<TaskId> after = changed.value() == null ? Set.of() : held(changed.value());
        Map<TaskId, PSet<String>> taken = new HashMap<>();
        Set<TaskId> free = new TreeSet<>();
        for (TaskId each : before) {
            PSet<String> left = holders.getOrDefault(each, HashTreePSet.empty()).minus(memberId);
            if (!after.contains(each) && left.isEmpty())
                free.add(each);
            else if (!after.contains(each))
                taken.put(each, left);
        }
        for (TaskId each : after)
            taken.put(each, holders.getOrDefault(each, HashTreePSet.empty()).plus(memberId));
        return new StoredStreamsGroup(groupEpoch, target, topology, members, targets,
                changed.value() == null ? tasks.minus(memberId) : tasks.plus(memberId, changed.value()),
                holders.minusAll(free).plusAll(taken), byInstance);
    }

    private static Set<TaskId> held(MemberTasks tasks) {
        Set<TaskId> held = new TreeSet<>(tasks.assigned().roles().keySet());
        held.addAll(tasks.revoking().roles().keySet());
        return held;
    }
}
