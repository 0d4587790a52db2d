package io.tidemark.broker.group.topology;

import java.util.Comparator;

/** A task: the partitions with one number, of all topics that a subtopology reads. */
public record TaskId(String subtopologyId, int partition) implements Comparable<TaskId> {
    private static final Comparator<TaskId> ORDER = Comparator.comparing(TaskId::subtopologyId)
            .thenComparingInt(TaskId::partition);

    @Override
    public int compareTo(TaskId other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return subtopologyId + "_" + partition;
    }
}
