package io.tidemark.broker.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.budget.MemoryBudget;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CoordinatorMemoryTest {
    private static final int HOSTED = 6;
    private static final long PARTITION_BYTES = 100;

    private final MemoryBudget budget = MemoryBudget.unlimited();
    private final CoordinatorMemory<Long> memory = new CoordinatorMemory<>(
            List.of(new StateSize<>(budget, Long::longValue)), _ -> HOSTED);
    private final List<CoordinatorMemory<Long>.Account> led = new ArrayList<>();

    private void lead(int partitions, int replicas) {
        for (int i = 0; i < partitions; i++) {
            led.add(memory.open(1, replicas));
            led.getLast().count(PARTITION_BYTES);
        }
    }

    @Test
    void aFailoverLeavesTheChargeAsItWas() {
        lead(2, 3);
        assertThat(budget.usedBytes()).isEqualTo(HOSTED * PARTITION_BYTES);
        lead(1, 3);
        assertThat(budget.usedBytes()).isEqualTo(HOSTED * PARTITION_BYTES);
        lead(3, 3);
        assertThat(budget.usedBytes()).isEqualTo(HOSTED * PARTITION_BYTES);

        led.forEach(CoordinatorMemory.Account::close);
        assertThat(budget.usedBytes()).isZero();
    }

    @Test
    void theChargeIsAtMostTheReplicationFactorTimesTheState() {
        lead(1, 3);
        assertThat(budget.usedBytes()).isEqualTo(3 * PARTITION_BYTES);
    }

    @Test
    void aPartitionWithoutFollowersNeedsNoReserve() {
        lead(2, 1);
        assertThat(budget.usedBytes()).isEqualTo(2 * PARTITION_BYTES);
    }
}
