package io.tidemark.broker.group.state;

import io.tidemark.broker.coordinator.FieldReader;
import io.tidemark.broker.coordinator.FieldWriter;
import io.tidemark.broker.group.state.MemberAssignment.Phase;
import io.tidemark.broker.group.topology.TaskId;
import io.tidemark.broker.group.topology.TaskRole;
import io.tidemark.broker.group.topology.Tasks;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads the tasks in records of streams groups; see {@link StreamsGroupFormat}. There is one list for each
 * role, of subtopologies with their partitions:
 *
 * <pre>
 *   subtopology id   partitions (int32)   tag 0: for active tasks that a member has, an epoch for each partition
 * </pre>
 */
final class TasksFormat {
    /** The number of {@link Phase#STABLE}; the others follow. */
    private static final int FIRST_PHASE = 1;

    private TasksFormat() {}

    static FieldWriter write(FieldWriter fields, Tasks tasks) {
        for (TaskRole role : TaskRole.values())
            write(fields, tasks, role, null);
        return fields;
    }

    static FieldWriter write(FieldWriter fields, MemberTasks tasks) {
        fields.int32(tasks.epoch()).int32(tasks.previousEpoch())
                .int8(FIRST_PHASE + tasks.phase().number());
        for (Tasks each : List.of(tasks.assigned(), tasks.revoking())) {
            for (TaskRole role : TaskRole.values())
                write(fields, each, role, role == TaskRole.ACTIVE ? tasks.activeSince() : null);
        }
        return fields.varint(0);
    }

    private static void write(FieldWriter fields, Tasks tasks, TaskRole role,
            @Nullable Map<TaskId, Integer> since) {
        SortedMap<String, List<Integer>> partitions = tasks.bySubtopology(role);
        fields.varint(partitions.size() + 1);
        partitions.forEach((subtopologyId, numbers) -> {
            fields.compactString(subtopologyId).compactInt32s(numbers);
            if (since == null)
                fields.varint(0);
            else
                PartitionsFormat.writeEpochs(fields, numbers.stream()
                        .map(each -> since.getOrDefault(new TaskId(subtopologyId, each), 0)).toList());
        });
    }

    static Tasks readTasks(FieldReader fields) {
        Tasks tasks = readTasks(fields, 0, new TreeMap<>());
        fields.skipTaggedFields();
        return tasks;
    }

    static MemberTasks readMemberTasks(FieldReader fields) {
        int epoch = fields.int32();
        int previousEpoch = fields.int32();
        Phase phase = Phase.of((byte) (fields.int8() - FIRST_PHASE));
        SortedMap<TaskId, Integer> since = new TreeMap<>();
        return new MemberTasks(epoch, previousEpoch, phase, readTasks(fields, epoch, since),
                readTasks(fields, epoch, since), since);
    }

    /**
     * Reads the lists of all roles.
     *
     * @param defaultEpoch of active tasks if the record has none for each
     * @param since gets the epochs of the active tasks
     */
    private static Tasks readTasks(FieldReader fields, int defaultEpoch, Map<TaskId, Integer> since) {
        SortedMap<TaskId, TaskRole> roles = new TreeMap<>();
        for (TaskRole role : TaskRole.values()) {
            for (int left = fields.compactCount(); left > 0; left--) {
                String subtopologyId = fields.compactString();
                List<Integer> numbers = PartitionsFormat.readNumbers(fields);
                List<Integer> epochs = PartitionsFormat.readEpochs(fields);
                for (int i = 0; i < numbers.size(); i++) {
                    TaskId task = new TaskId(subtopologyId, numbers.get(i));
                    roles.put(task, role);
                    if (role == TaskRole.ACTIVE)
                        since.put(task, i < epochs.size() ? epochs.get(i) : defaultEpoch);
                }
            }
        }
        return new Tasks(roles);
    }
}
