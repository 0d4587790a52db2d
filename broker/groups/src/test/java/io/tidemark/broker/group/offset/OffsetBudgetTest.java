package io.tidemark.broker.group.offset;

import static io.tidemark.broker.group.offset.OffsetsFixture.commitOf;
import static io.tidemark.broker.group.offset.OffsetsFixture.errors;
import static io.tidemark.broker.group.offset.OffsetsFixture.partition;
import static org.apache.kafka.common.protocol.Errors.INVALID_COMMIT_OFFSET_SIZE;
import static org.apache.kafka.common.protocol.Errors.NONE;
import static org.apache.kafka.common.protocol.Errors.TRANSACTION_ABORTABLE;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.group.budget.GroupBudgets;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.sim.LevelCost;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OffsetBudgetTest {
    private static final long LIMIT = 100_000;

    private final MemoryBudget budget = new MemoryBudget(LIMIT);
    private final OffsetsFixture offsets = new OffsetsFixture(
            new GroupBudgets(budget, MemoryBudget.unlimited()));

    @BeforeEach
    void commitOneOffset() {
        offsets.committed("old", "t", 0, 1);
    }

    private void usePercent(int percent) {
        budget.add(LIMIT * percent / 100 - budget.usedBytes());
    }

    private static OffsetCommitRequestData request(String group, OffsetCommitRequestPartition... partitions) {
        OffsetCommitRequestData request = commitOf(group, "t", 0, 0);
        request.topics().getFirst().setPartitions(List.of(partitions));
        return request;
    }

    private static OffsetCommitRequestData wide(String group, int partitions) {
        return request(group, IntStream.range(0, partitions).mapToObj(each -> partition(each, 1, ""))
                .toArray(OffsetCommitRequestPartition[]::new));
    }

    private List<Errors> commit(String group, OffsetCommitRequestPartition... partitions) {
        return errors(offsets.commit(request(group, partitions)).getFirst());
    }

    @Test
    void aFullBudgetRefusesNewGroupsBeforeNewPartitions() {
        usePercent(100);
        assertThat(commit("new", partition(0, 1, ""))).containsExactly(INVALID_COMMIT_OFFSET_SIZE);
        assertThat(offsets.runtime.newest().groupIds()).containsExactly("old");
        assertThat(commit("old", partition(1, 1, ""))).containsExactly(NONE);

        usePercent(125);
        assertThat(commit("old", partition(0, 7, "longer"), partition(2, 7, ""))).containsExactly(NONE,
                INVALID_COMMIT_OFFSET_SIZE);
        assertThat(offsets.offset("old", "t", 0)).isEqualTo(7);
        assertThat(offsets.offset("old", "t", 2)).isEqualTo(-1);
        assertThat(budget.refusals()).isEqualTo(2);
    }

    @Test
    void anOffsetThatTakesNoMoreMemoryIsNeverRefused() {
        commit("old", partition(1, 1, "abc"));
        usePercent(1_000);
        assertThat(commit("old", partition(0, 2, ""), partition(1, 2, "xyz"))).containsOnly(NONE);
        assertThat(commit("old", partition(0, 3, ""), partition(1, 3, "longer"))).containsExactly(NONE,
                INVALID_COMMIT_OFFSET_SIZE);
    }

    @Test
    void transactionsGoOnInPartitionsThatHaveAnOffset() {
        usePercent(1_000);
        assertThat(errors(offsets.commit(wide("old", 1), 7).getFirst())).containsExactly(NONE);
        assertThat(errors(offsets.commit(wide("old", 2), 8).getFirst())).containsOnly(TRANSACTION_ABORTABLE);
        assertThat(errors(offsets.commit(wide("new", 1), 9).getFirst())).containsOnly(TRANSACTION_ABORTABLE);
    }

    @Test
    void pendingOffsetsAreBounded() {
        offsets.commit(wide("old", 500));
        usePercent(150);
        assertThat(errors(offsets.commit(wide("old", 500), 7).getFirst())).containsOnly(NONE);
        assertThat(errors(offsets.commit(wide("old", 500), 8).getFirst()))
                .containsOnly(TRANSACTION_ABORTABLE);
        offsets.runtime.endTransaction(7, true);
        assertThat(errors(offsets.commit(wide("old", 500), 8).getFirst())).containsOnly(NONE);
    }

    @Test
    void metadataAndPendingOffsetsCountUntilTheyAreGone() {
        long plain = bytes();
        commit("old", partition(0, 2, "metadata"));
        assertThat(bytes()).isGreaterThan(plain + "metadata".length());
        commit("old", partition(0, 3, ""));
        for (boolean isCommit : List.of(false, true)) {
            offsets.commit(wide("old", 1), 7);
            assertThat(bytes()).isGreaterThan(plain);
            offsets.runtime.endTransaction(7, isCommit);
            assertThat(bytes()).isEqualTo(plain);
        }
        offsets.commit(wide("deleted", 50));
        offsets.commit(wide("deleted", 60), 8);
        offsets.deleteGroup("deleted");
        assertThat(bytes()).isEqualTo(plain);
        offsets.runtime.passMs(2 * OffsetsFixture.RETENTION_MS);
        assertThat(bytes()).as("expired").isZero();
        assertThat(offsets.runtime.newest().pendingBytes()).isZero();
    }

    @Test
    void theOffsetsOfDeletedTopicsAreRemovedInSlices() {
        for (int group = 0; group < 10; group++)
            offsets.commit(wide("g" + group, ObsoleteOffsets.PER_SLICE / 2));
        offsets.committed("a", "u", 0, 1);

        offsets.runtime.step(step -> offsets.offsets.deletions().topicDeleted("t", new Uuid(1, 1), step));
        assertThat(offsets.runtime.newest().groupIds()).contains("g2").doesNotContain("g0");
        offsets.runtime.step(step -> offsets.offsets.deletions().topicDeleted("u", new Uuid(2, 2), step));
        offsets.runtime.passMs(200);
        assertThat(bytes()).isZero();
    }

    private long bytes() {
        return offsets.runtime.newest().offsetBytes();
    }

    @LevelCost.Check
    void theCostOfANewGroupsOffsetStaysLevel() {
        LevelCost.require(2_000, i -> {
            usePercent(i < 2_000 ? 0 : 100);
            commit("g" + i, partition(0, 1, ""));
        });
    }
}
