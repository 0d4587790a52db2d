package io.tidemark.broker.group.assignor;

import io.tidemark.broker.group.topology.TaskId;
import java.util.Map;
import java.util.function.Predicate;

/**
 * What a member of a streams group says of the state that it has.
 *
 * @param told how many records of the changelogs it has of each task
 * @param ends how many there are
 * @param isAssumedComplete the tasks for whose offsets the group does not wait, since these will not show that the
 *            state is complete
 */
public record StateOffsets(Map<TaskId, Long> told, Map<TaskId, Long> ends,
        Predicate<TaskId> isAssumedComplete) {
    public static final StateOffsets NONE = new StateOffsets(Map.of(), Map.of());

    /** Kafka Streams reports this end offset until it has read a record from each changelog of a task. */
    private static final long UNKNOWN_END = Long.MAX_VALUE;

    public StateOffsets {
        told = Map.copyOf(told);
        ends = Map.copyOf(ends);
    }

    public StateOffsets(Map<TaskId, Long> told, Map<TaskId, Long> ends) {
        this(told, ends, _ -> false);
    }

    /** Whether the member knows how many records the changelogs of a task have. */
    public boolean knowsEnd(TaskId task) {
        return ends.getOrDefault(task, UNKNOWN_END) != UNKNOWN_END;
    }

    /** Whether the member has all of a task's state but for some records, or is assumed to. */
    public boolean isComplete(TaskId task, long acceptableLag) {
        Long has = told.get(task);
        return isAssumedComplete.test(task)
                || (has != null && knowsEnd(task)
                        && ends.getOrDefault(task, UNKNOWN_END) - has <= acceptableLag);
    }
}
