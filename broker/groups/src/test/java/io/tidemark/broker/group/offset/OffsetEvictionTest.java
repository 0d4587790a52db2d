package io.tidemark.broker.group.offset;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.coordinator.SteppedMachine;
import io.tidemark.broker.group.budget.GroupBudgets;
import io.tidemark.broker.group.committed.LogBounds;
import io.tidemark.broker.group.state.GroupSettings;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.sim.QuietLogging;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(QuietLogging.class)
class OffsetEvictionTest implements OffsetEviction.Coordinators {
    private static final Uuid ORDERS = new Uuid(1, 1);
    private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);
    private static final long LIMIT = 100_000;

    /** The use from which groups are evicted. */
    private static final long SCARCE = 75_000;

    private final MemoryBudget budget = new MemoryBudget(LIMIT);
    private final GroupBudgets budgets = new GroupBudgets(budget, MemoryBudget.unlimited());
    private final OffsetsFixture fixture = new OffsetsFixture(budgets,
            GroupSettings.of(NodeConfigs.of()).offsetsRetentionMs(), DAY_MS);
    private final List<String> evicted = new ArrayList<>();

    OffsetEvictionTest() {
        fixture.image = fixture.image.replay(Events.topic(ORDERS, "orders"));
    }

    @Override
    public CompletableFuture<List<GroupsState>> states() {
        return completedFuture(List.of(fixture.runtime.committed()));
    }

    /** Partition 0 has the offsets 10 to 19, and the others have no leader. */
    @Override
    public CompletableFuture<Map<TopicIdPartition, LogBounds>> bounds(Map<TopicIdPartition, Long> offsets) {
        return completedFuture(Map.of(new TopicIdPartition(ORDERS, 0, "orders"), new LogBounds(10, 20)));
    }

    /** Each group frees one byte. */
    @Override
    public CompletableFuture<Boolean> evict(String groupId) {
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        fixture.runtime.step(step -> fixture.offsets.evict(groupId, result::complete, step));
        if (result.getNow(false)) {
            evicted.add(groupId);
            budget.add(-1);
        }
        return result;
    }

    private int runWithExcess(long bytes) {
        budget.add(SCARCE + bytes - budget.usedBytes());
        return new OffsetEviction(this, budgets, Runnable::run)
                .run(fixture.image.topics(), SteppedMachine.WALL_MS + fixture.runtime.nowMs()).join();
    }

    @Test
    void withoutASettingOffsetsStayWhileTheBudgetHasRoom() {
        fixture.committed("billing", "orders", 0, 15);
        fixture.runtime.passMs(400 * DAY_MS);

        assertThat(runWithExcess(0)).isZero();
        assertThat(fixture.offset("billing", "orders", 0)).isEqualTo(15);
    }

    @Test
    void aRetentionThatIsSetAppliesEvenIfItEqualsKafkasDefault() {
        assertThat(GroupSettings.of(NodeConfigs.of("offsets.retention.minutes=10080")).offsetsRetentionMs())
                .isEqualTo(7 * DAY_MS);
    }

    @Test
    void thoseThatLoseLeastGoFirstAndNoMoreThanNecessary() {
        commitAndWaitADay("unread", "orders", 0, 15);
        commitAndWaitADay("leaderless", "orders", 1, 0);
        commitAndWaitADay("caught-up", "orders", 0, 20);
        commitAndWaitADay("overtaken", "orders", 0, 9);
        commitAndWaitADay("orphaned", "gone", 0, 15);
        fixture.runtime.passMs(7 * DAY_MS);

        assertThat(runWithExcess(3)).isEqualTo(3);
        assertThat(evicted).containsExactly("overtaken", "orphaned", "caught-up");
        assertThat(fixture.runtime.committed().groupIds()).containsExactly("leaderless", "unread");

        assertThat(runWithExcess(1)).isOne();
        assertThat(fixture.runtime.committed().groupIds()).containsExactly("leaderless");
    }

    private void commitAndWaitADay(String group, String topic, int partition, long offset) {
        fixture.committed(group, topic, partition, offset);
        fixture.runtime.passMs(DAY_MS);
    }

    @Test
    void aGroupThatWasInUseWithinTheWeekIsNeverEvicted() {
        for (String group : List.of("running", "just-left")) {
            fixture.runtime.step(step -> fixture.members.join(group, step, "orders"));
            fixture.committed(group, "orders", 0, 0);
        }
        fixture.runtime.passMs(8 * DAY_MS);
        fixture.runtime.step(step -> fixture.members.leave("just-left", step));
        fixture.committed("recent", "orders", 0, 0);

        assertThat(runWithExcess(LIMIT)).isZero();
    }
}
