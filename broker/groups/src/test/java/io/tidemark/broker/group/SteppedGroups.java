package io.tidemark.broker.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.coordinator.SteppedMachine;
import io.tidemark.broker.group.budget.GroupBudgets;
import io.tidemark.broker.group.share.ShareStateRequest;
import io.tidemark.broker.group.state.GroupKeys;
import io.tidemark.broker.group.state.GroupLogFormat;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupSettings;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.budget.MemoryBudgets;
import io.tidemark.sim.SeededRandomness;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;

/** The groups of one coordinator, whose clock and log the test controls. */
public record SteppedGroups(GroupStateMachine groups, SteppedMachine<GroupsState, GroupRecord> machine) {
    public static final long RETENTION_MS = 3_600_000;
    public static final long CHECK_INTERVAL_MS = 600_000;

    /** Starts a coordinator from the state of an earlier one. */
    public static SteppedGroups start(MetadataCache metadata, GroupsState loaded, long nowMs) {
        return start(metadata, loaded, nowMs, _ -> {});
    }

    /**
     * Starts a coordinator from the state of an earlier one.
     *
     * @param states gets the requests of share groups
     */
    public static SteppedGroups start(MetadataCache metadata, GroupsState loaded, long nowMs,
            Consumer<ShareStateRequest> states) {
        return start(metadata, loaded, nowMs, states, GroupBudgets.of(MemoryBudgets.unlimited()));
    }

    /** As above, with budgets. The test charges the state in the log to them, as the runtime would. */
    public static SteppedGroups start(MetadataCache metadata, GroupsState loaded, long nowMs,
            Consumer<ShareStateRequest> states, GroupBudgets budgets) {
        GroupStateMachine groups = new GroupStateMachine(
                new GroupSettings(0, 6_000, 1_800_000,
                        metadata.settings().broker().file().get(GroupKeys.GROUP_MAX_SIZE), 4_096,
                        RETENTION_MS, CHECK_INTERVAL_MS),
                metadata,
                new SeededRandomness(nowMs + 1), states, budgets);
        return new SteppedGroups(groups, new SteppedMachine<>(new GroupLogFormat(), groups, loaded, nowMs));
    }

    /** Commits an offset of the topic {@code a} for a member, which must succeed. */
    public void commit(String groupId, String memberId, int epoch) {
        OffsetCommitRequestData request = new OffsetCommitRequestData().setGroupId(groupId)
                .setMemberId(memberId)
                .setGenerationIdOrMemberEpoch(epoch)
                .setTopics(List.of(new OffsetCommitRequestTopic().setName("a")
                        .setPartitions(List.of(new OffsetCommitRequestPartition()))));
        machine.step(step -> groups.offsets().commits().commit(request, _ -> {}, step));
        assertThat(machine.committed().offsets(groupId)).hasSize(1);
    }
}
