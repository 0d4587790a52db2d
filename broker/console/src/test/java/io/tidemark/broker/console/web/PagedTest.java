package io.tidemark.broker.console.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.CommandException;
import io.tidemark.sim.SimulatedClock;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PagedTest {
    private final SimulatedClock clock = new SimulatedClock();

    @Test
    void allRowsAreSortedAndEqualOnesKeepTheirOrder() throws CommandException {
        assertThat(sort(Paged.MAX_SORTED_ROWS, 0)).hasSize(Paged.MAX_SORTED_ROWS).startsWith(999, 1_999,
                2_999);
    }

    @Test
    void aListThatIsTooLongOrTooSlowIsRefusedAndNotSortedInPart() {
        assertThatThrownBy(() -> sort(Paged.MAX_SORTED_ROWS + 1, 0)).hasMessageContaining("filter the list");
        assertThatThrownBy(() -> sort(1_000, Paged.SORT_TIMEOUT_MS)).hasMessageContaining("filter the list");
    }

    private List<Integer> sort(int rows, long msPerRead) throws CommandException {
        return Paged.<Integer, Integer>largestFirst(IntStream.range(0, rows).boxed().toList(), some -> {
            clock.advanceMs(msPerRead);
            return some;
        }, each -> each % 1_000, clock);
    }
}
