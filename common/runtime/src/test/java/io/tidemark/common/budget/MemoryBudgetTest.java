package io.tidemark.common.budget;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MemoryBudgetTest {
    private final MemoryBudget budget = new MemoryBudget(100);

    @Test
    void admitsWhatFitsAndCountsRefusals() {
        budget.add(60);

        assertThat(budget.admits(40)).isTrue();
        assertThat(budget.admits(41)).isFalse();
        assertThat(budget.admits(Long.MAX_VALUE)).isFalse();
        assertThat(budget.refusals()).isEqualTo(2);
    }

    @Test
    void storedStateCountsBeyondTheLimit() {
        budget.add(150);

        assertThat(budget.usedBytes()).isEqualTo(150);
        assertThat(budget.admits(1)).isFalse();
    }

    @Test
    void aClosedAccountHasReturnedItsPartForGood() {
        MemoryAccount closed = new MemoryAccount(budget);
        new MemoryAccount(budget).add(10);
        closed.add(30);
        closed.set(50);
        assertThat(budget.usedBytes()).isEqualTo(60);

        closed.close();
        closed.add(-50);
        assertThat(budget.usedBytes()).isEqualTo(10);
    }

    @Test
    void allDefaultBudgetsTogetherLeaveTheCollectorRoom() {
        for (long heap : new long[] {64L << 20, 256L << 20, 16L << 30})
            assertThat(Stream.of(StateKind.values()).mapToLong(each -> each.defaultBytes(heap)).sum())
                    .isBetween(heap / 3, heap / 4 * 3);
    }
}
