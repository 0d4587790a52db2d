package io.tidemark.broker.share.deadletter;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CopyBudgetTest {
    private final CopyBudget budget = new CopyBudget();
    private final List<String> granted = new ArrayList<>();

    private void acquire(String who, long bytes) {
        budget.acquire(bytes, () -> granted.add(who));
    }

    @Test
    void requestsWaitInOrderUntilThereIsRoom() {
        acquire("a", CopyBudget.MAX_BYTES - 10);
        acquire("b", 10);
        acquire("c", 20);
        acquire("d", 1);
        assertThat(granted).containsExactly("a", "b");
        budget.release(10);
        assertThat(granted).containsExactly("a", "b");
        budget.release(CopyBudget.MAX_BYTES - 10);
        assertThat(granted).containsExactly("a", "b", "c", "d");
    }

    @Test
    void aLargerRequestIsGrantedAlone() {
        acquire("a", 1);
        acquire("b", 2 * CopyBudget.MAX_BYTES);
        acquire("c", 1);
        budget.release(1);
        assertThat(granted).containsExactly("a", "b");
        budget.release(2 * CopyBudget.MAX_BYTES);
        assertThat(granted).containsExactly("a", "b", "c");
    }
}
