package io.tidemark.broker.group.state;

import io.tidemark.broker.group.state.MemberAssignment.Phase;
import io.tidemark.broker.group.topology.TaskId;
import io.tidemark.broker.group.topology.TaskRole;
import io.tidemark.broker.group.topology.Tasks;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The tasks that a member of a streams group has, on its way to those that it should have.
 *
 * @param epoch the member's epoch; {@link MemberAssignment#LEFT_FOR_A_WHILE} for a static member that will return
 * @param previousEpoch the epoch before; a request with it is valid until the member has heard of the new one
 * @param assigned the tasks that the member may work on
 * @param revoking the tasks that the member must give up
 * @param activeSince the epochs from which on it has its active tasks, including those that it must give up
 */
public record MemberTasks(int epoch, int previousEpoch, Phase phase, Tasks assigned, Tasks revoking,
        SortedMap<TaskId, Integer> activeSince) {
    public static final MemberTasks NONE = new MemberTasks(0, 0, Phase.STABLE, Tasks.NONE, Tasks.NONE,
            Collections.emptySortedMap());

    public MemberTasks {
        activeSince = Collections.unmodifiableSortedMap(new TreeMap<>(activeSince));
    }

    /** Whether the member processes a task, or may still do so. */
    public boolean isActive(TaskId task) {
        return assigned.has(task, TaskRole.ACTIVE) || revoking.has(task, TaskRole.ACTIVE);
    }
}
