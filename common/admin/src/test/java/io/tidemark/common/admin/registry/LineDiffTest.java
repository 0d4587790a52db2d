package io.tidemark.common.admin.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LineDiffTest {
    private static final List<String> LONG = IntStream.range(0, 3_000).mapToObj(Integer::toString).toList();

    @Test
    void equalTextsHaveNoLines() {
        assertThat(LineDiff.of(LONG, LONG)).isEmpty();
    }

    @Test
    void distantChangesAreShownWithTheLinesAroundThem() {
        List<String> changed = new ArrayList<>(LONG.subList(1, LONG.size()));
        changed.set(2_997, "new");
        assertThat(LineDiff.of(LONG, changed)).containsExactly("-0", " 1", " 2", " 3", "...", " 2995",
                " 2996", " 2997", "-2998", "+new", " 2999");
    }

    @Test
    void aChangeLongerThanTheWindowIsComplete() {
        assertThat(LineDiff.of(LONG, List.of("new"))).hasSize(LONG.size() + 1).contains("+new", "-2999");
    }
}
