package io.tidemark.broker.group.topology;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The tasks of one member, each in one role. Immutable. */
public record Tasks(SortedMap<TaskId, TaskRole> roles) {
    public static final Tasks NONE = new Tasks(Collections.emptySortedMap());

    public Tasks {
        roles = Collections.unmodifiableSortedMap(new TreeMap<>(roles));
    }

    public boolean isEmpty() {
        return roles.isEmpty();
    }

    /** Whether the member has a task in this role. */
    public boolean has(TaskId task, TaskRole role) {
        return roles.get(task) == role;
    }

    /** Whether any of these tasks is also among others in the same role. */
    public boolean hasAnyOf(Tasks others) {
        return roles.entrySet().stream().anyMatch(each -> others.has(each.getKey(), each.getValue()));
    }

    /** Whether all of the other tasks are among these in the same role. */
    public boolean hasAllOf(Tasks others) {
        return others.roles.entrySet().stream().allMatch(each -> has(each.getKey(), each.getValue()));
    }

    /** Returns the tasks in a role, as partitions by subtopology; sorted. */
    public SortedMap<String, List<Integer>> bySubtopology(TaskRole role) {
        SortedMap<String, List<Integer>> partitions = new TreeMap<>();
        for (Map.Entry<TaskId, TaskRole> each : roles.entrySet()) {
            if (each.getValue() == role)
                partitions.computeIfAbsent(each.getKey().subtopologyId(), _ -> new ArrayList<>())
                        .add(each.getKey().partition());
        }
        return partitions;
    }
}
