package io.tidemark.broker.group.streams;

import io.tidemark.broker.group.state.MemberAssignment.Phase;
import io.tidemark.broker.group.state.MemberTasks;
import io.tidemark.broker.group.state.StoredStreamsGroup;
import io.tidemark.broker.group.state.StreamsMember;
import io.tidemark.broker.group.topology.TaskId;
import io.tidemark.broker.group.topology.TaskRole;
import io.tidemark.broker.group.topology.Tasks;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The steps of a member from the tasks that it has to those that it should have. Used once, by one thread.
 *
 * <pre>
 *   STABLE --it has too much--> REVOKING --it has given that up--> WAITING --others have, too--> STABLE
 * </pre>
 *
 * <p>A task is active on one member at a time. Besides, only one member of a process can have it, in any role, since they
 * share a state directory. On one member it can change its role without being given up, and keeps its state: an active
 * task that becomes a standby is given up as an active one only, and a standby stays one until the active task is free.
 */
final class TaskReconciliation {
    private final StoredStreamsGroup group;
    private final String memberId;
    private final MemberTasks now;
    private final Tasks target;
    private final SortedMap<TaskId, TaskRole> assigned = new TreeMap<>();
    private final SortedMap<TaskId, TaskRole> surplus = new TreeMap<>();

    private TaskReconciliation(StoredStreamsGroup group, String memberId) {
        this.group = group;
        this.memberId = memberId;
        this.now = group.tasks(memberId);
        this.target = group.target(memberId);
    }

    /**
     * Returns the member's next tasks; the same ones if there is nothing to do, or if it must wait.
     *
     * @param owned the tasks that the member says it has; null if it does not say
     */
    static MemberTasks next(StoredStreamsGroup group, String memberId, @Nullable Tasks owned) {
        TaskReconciliation step = new TaskReconciliation(group, memberId);
        if (step.now.phase() == Phase.REVOKING && has(owned, step.now.revoking()))
            return step.now;
        if (step.now.phase() == Phase.STABLE && step.now.epoch() == group.targetEpoch())
            return step.now;
        step.compare();
        Tasks revoking = new Tasks(step.surplus);
        return has(owned, revoking) ? step.revoke(revoking) : step.take();
    }

    /** Whether the member has any of these tasks, as far as it is known. */
    private static boolean has(@Nullable Tasks owned, Tasks tasks) {
        return !tasks.isEmpty() && (owned == null || owned.hasAnyOf(tasks));
    }

    /** Divides the tasks that the member has into those that it keeps, perhaps in another role, and the surplus. */
    private void compare() {
        now.assigned().roles().forEach((task, role) -> {
            TaskRole wanted = target.roles().get(task);
            boolean isGivenUp = wanted == null || (role == TaskRole.ACTIVE && wanted != TaskRole.ACTIVE);
            if (isGivenUp)
                surplus.put(task, role);
            if (wanted != null)
                assigned.put(task, wanted == TaskRole.ACTIVE ? role : wanted);
        });
    }

    private MemberTasks revoke(Tasks revoking) {
        return new MemberTasks(now.epoch(), now.previousEpoch(), Phase.REVOKING, new Tasks(assigned),
                revoking, now.activeSince());
    }

    /** Adds the tasks that are free, and enters the newest epoch. */
    private MemberTasks take() {
        boolean isWaiting = false;
        SortedMap<TaskId, Integer> since = new TreeMap<>();
        for (Map.Entry<TaskId, TaskRole> each : target.roles().entrySet()) {
            TaskId task = each.getKey();
            TaskRole role = each.getValue();
            boolean isNew = assigned.get(task) != role;
            if (isNew && !isFree(task, role)) {
                isWaiting = true;
                continue;
            }
            assigned.put(task, role);
            if (role == TaskRole.ACTIVE)
                since.put(task, isNew ? group.targetEpoch()
                        : now.activeSince().getOrDefault(task, group.targetEpoch()));
        }
        boolean isNewEpoch = now.epoch() != group.targetEpoch();
        return new MemberTasks(group.targetEpoch(), isNewEpoch ? now.epoch() : now.previousEpoch(),
                isWaiting ? Phase.WAITING : Phase.STABLE, new Tasks(assigned), Tasks.NONE, since);
    }

    private boolean isFree(TaskId task, TaskRole role) {
        String processId = processOf(memberId);
        return group.holders(task).stream().filter(each -> !each.equals(memberId))
                .noneMatch(each -> processId.equals(processOf(each))
                        || (role == TaskRole.ACTIVE && group.tasks(each).isActive(task)));
    }

    private String processOf(String member) {
        StreamsMember known = group.members().get(member);
        return Objects.requireNonNullElse(known == null ? null : known.processId(), "");
    }
}
