package io.tidemark.broker.group.streams;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.assignor.ApplicationMembers;
import io.tidemark.broker.group.assignor.ApplicationMembers.Runner;
import io.tidemark.broker.group.assignor.StickyTaskAssignor;
import io.tidemark.broker.group.state.ConsumerGroupRecord.TargetEpoch;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.StoredStreamsGroup;
import io.tidemark.broker.group.state.StreamsGroupRecord.StreamsEpoch;
import io.tidemark.broker.group.state.StreamsGroupRecord.StreamsEpochChanged;
import io.tidemark.broker.group.state.StreamsGroupRecord.TargetTasksChanged;
import io.tidemark.broker.group.state.StreamsGroupRecord.TargetTasksCompleted;
import io.tidemark.broker.group.streams.LiveApplication.Planned;
import io.tidemark.broker.group.topology.TaskRole;
import io.tidemark.broker.group.topology.Tasks;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Begins a new epoch of a group when its members or topics have changed, and reassigns the tasks. */
record TaskRebalance(StreamsConfigs configs) {
    /** The epoch that members are in until the first distribution. */
    private static final int BEFORE_FIRST_TARGET = 1;
    private static final int NOT_VALIDATED = -1;

    /**
     * Adds the records of a new epoch, if there must be one, and of a new distribution, if the group need not wait.
     *
     * @param hasChanged whether members have changed
     */
    void update(StreamsChange change, boolean hasChanged, Planned planned, LiveApplication live,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        StoredStreamsGroup group = change.group();
        int validated = planned.plan().isReady() ? planned.plan().topology().epoch() : NOT_VALIDATED;
        StreamsEpoch next = new StreamsEpoch(group.epoch(), planned.topicsHash(), validated,
                configs.ofAssignment(change.groupId()));
        boolean isNew = group.epoch() == 0;
        if (isNew || hasChanged || !next.equals(group.groupEpoch()))
            change.add(new StreamsEpochChanged(change.groupId(),
                    new StreamsEpoch(Math.max(group.epoch(), BEFORE_FIRST_TARGET) + 1, next.topicsHash(),
                            next.validatedTopologyEpoch(), next.configs())));
        if (isNew)
            change.add(new TargetTasksCompleted(change.groupId(), new TargetEpoch(BEFORE_FIRST_TARGET, 0)));
        if (isDue(change, live, step))
            distribute(change, planned, live, step.wallMs());
    }

    /** Whether a member is to get an active task soon, and now has its state. */
    boolean isWarm(StreamsChange change, String memberId, LiveApplication live) {
        long acceptableLag = configs.acceptableRecoveryLag(change.groupId());
        return change.group().targetEpoch() == change.group().epoch()
                && change.group().target(memberId).roles().entrySet().stream()
                        .anyMatch(each -> each.getValue() == TaskRole.WARMUP
                                && live.offsets(memberId).isComplete(each.getKey(), acceptableLag));
    }

    /** A new group first waits for further members, unless it has none and so nothing to distribute. */
    private boolean isDue(StreamsChange change, LiveApplication live,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        StoredStreamsGroup group = change.group();
        return group.isDistributionDue(step.wallMs(), configs.common().assignmentIntervalMs(change.groupId()))
                && (group.members().isEmpty() || live.awaitsMembersForMs(step.nowMs()) == 0);
    }

    /** While topics are missing, nobody has tasks. */
    private void distribute(StreamsChange change, Planned planned, LiveApplication live, long wallMs) {
        StoredStreamsGroup group = change.group();
        Map<String, Tasks> targets = new HashMap<>();
        group.members().keySet().forEach(each -> targets.put(each, Tasks.NONE));
        if (planned.plan().isReady())
            targets.putAll(StickyTaskAssignor.assign(application(change.groupId(), group, planned, live)));
        targets.forEach((memberId, target) -> {
            if (!target.equals(group.target(memberId)))
                change.add(new TargetTasksChanged(change.groupId(), memberId, target));
        });
        change.add(new TargetTasksCompleted(change.groupId(), new TargetEpoch(group.epoch(), wallMs)));
    }

    private ApplicationMembers application(String groupId, StoredStreamsGroup group, Planned planned,
            LiveApplication live) {
        TreeMap<String, Runner> runners = new TreeMap<>();
        group.members().forEach((memberId, member) -> runners.put(memberId, new Runner(member.processId(),
                member.clientTags(), group.target(memberId), live.offsets(memberId))));
        return new ApplicationMembers(planned.plan(), runners, configs.standbys(groupId),
                configs.rackTags(groupId), configs.warmups(groupId), configs.acceptableRecoveryLag(groupId));
    }
}
