package io.tidemark.broker.group.classic;

import com.google.protobuf.ByteString;
import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;

/** Stores that a group is empty after its last member has left, then removes it from memory. */
final class EmptyGroups {
    /** The pause before a failed append is repeated. */
    static final int RETRY_MS = 5_000;

    private final Map<String, ClassicGroup> groups;

    EmptyGroups(Map<String, ClassicGroup> groups) {
        this.groups = groups;
    }

    void store(ClassicGroup group, CoordinatorStep<GroupsState, GroupRecord> step) {
        int generation = group.generation();
        step.append(List.of(group.toRecord(_ -> ByteString.EMPTY, step.wallMs())),
                (error, later) -> onStored(group, generation, error, later));
    }

    private void onStored(ClassicGroup group, int generation, Errors error,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        if (!isEmpty(group, generation))
            return;
        if (error == Errors.NONE)
            groups.remove(group.id(), group);
        else
            step.setTimer(new GroupTimer.StoreAgain(group.id(), generation), RETRY_MS);
    }

    /** Repeats a failed append: without the record, the next coordinator would restore members that have left. */
    void onStoreAgain(ClassicGroup group, int generation, CoordinatorStep<GroupsState, GroupRecord> step) {
        if (!isEmpty(group, generation))
            return;
        if (step.newest().group(group.id()) == null)
            // It was never stored, or deleted meanwhile.
            groups.remove(group.id(), group);
        else
            store(group, step);
    }

    private static boolean isEmpty(ClassicGroup group, int generation) {
        return group.state() instanceof ClassicGroupState.Empty && group.generation() == generation;
    }
}
