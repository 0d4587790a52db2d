package io.tidemark.broker.group.budget;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.tidemark.broker.group.committed.CommittedOffset;
import io.tidemark.broker.group.state.GroupKind;
import io.tidemark.broker.group.state.GroupLogFormat;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.common.budget.MemoryBudgets;
import io.tidemark.sim.LiveHeap;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares the estimates with the heap that is freed when a loaded coordinator is dropped. */
@Isolated
class GroupMemoryTest {
    private static final int GROUPS = 1_000;
    private static final int MEMBERS = 3;
    private static final int OFFSETS = 60_000;

    private static <T> void assertEstimate(Supplier<T> state, ToLongFunction<T> estimate) {
        List<T> held = new ArrayList<>(List.of(state.get()));
        long estimated = estimate.applyAsLong(held.getFirst());
        long with = LiveHeap.bytes();
        held.clear();
        long without = LiveHeap.bytes();

        assertThat(estimated).isCloseTo(with - without, withinPercentage(30));
    }

    @ParameterizedTest
    @EnumSource(GroupKind.class)
    void theEstimateOfGroupsIsCloseToTheirHeap(GroupKind kind) {
        assertEstimate(
                () -> new JoiningMembers(kind, GroupBudgets.of(MemoryBudgets.unlimited()), groups(kind)),
                loaded -> loaded.coordinator.machine().newest().groupBytes());
    }

    private static GroupsState groups(GroupKind kind) {
        JoiningMembers members = new JoiningMembers(kind, GroupBudgets.of(MemoryBudgets.unlimited()),
                GroupsState.EMPTY);
        for (int round = 0; round < (kind == GroupKind.CLASSIC ? 1 : 3); round++) {
            for (int i = 0; i < GROUPS * MEMBERS; i++)
                members.join("application-" + i / MEMBERS, new Uuid(1, i).toString());
            members.settle();
        }
        GroupsState loaded = members.coordinator.machine().survivors(0);
        assertThat(loaded.memberCount("application-0")).isEqualTo(MEMBERS);
        return loaded;
    }

    @ParameterizedTest
    @CsvSource({"1, 100, false, false", "1, 1, false, false", "20, 3, false, false", "1, 100, true, false",
        "1, 100, false, true"})
    void theEstimateOfOffsetsIsCloseToTheirHeap(int topics, int partitions, boolean hasMetadata,
            boolean isPending) {
        GroupLogFormat format = new GroupLogFormat();
        assertEstimate(() -> {
            GroupsState state = format.empty();
            for (int i = 0; i < OFFSETS; i++) {
                int group = i / partitions / topics;
                GroupRecord written = new GroupRecord.OffsetCommitted("application-" + group,
                        new TopicPartition("topic-" + i / partitions % topics, i % partitions),
                        new CommittedOffset(i, 0, hasMetadata ? "position-" + i : "", i, -1, new Uuid(1, 1),
                                CommittedOffset.NOT_ON_COPY));
                GroupRecord read = Objects
                        .requireNonNull(format.read(format.key(written), format.value(written)));
                state = isPending ? format.replayInTransaction(state, group, read)
                        : format.replay(state, read);
            }
            return state;
        }, GroupsState::offsetBytes);
    }
}
