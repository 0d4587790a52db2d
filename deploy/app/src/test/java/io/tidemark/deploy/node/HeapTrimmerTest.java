package io.tidemark.deploy.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class HeapTrimmerTest {
    private static final long YOUNG = 50;

    private long used = 100;
    private long heap = 16;
    private long heapAfterMarking = 330;
    private int markings;
    private final HeapTrimmer trimmer = new HeapTrimmer(YOUNG, () -> heap, () -> {
        heap = heapAfterMarking;
        markings++;
    }, 0);

    private int markingsAt(int second, long size) {
        heap = size;
        trimmer.trimIfOversized(used, TimeUnit.SECONDS.toNanos(second));
        return markings;
    }

    @Test
    void aHeapOfMoreThanFourTimesTheNeedIsTrimmed() {
        assertThat(markingsAt(60, 600)).isZero();
        assertThat(markingsAt(62, 601)).isOne();
    }

    @Test
    void aHeapThatKeepsGrowingIsTrimmedTwiceAMinute() {
        assertThat(markingsAt(60, 2_000)).isOne();
        assertThat(markingsAt(89, 2_000)).isOne();
        assertThat(markingsAt(90, 2_000)).isEqualTo(2);
    }

    @Test
    void garbageThatGrowsWithTheHeapIsNotTakenForNeed() {
        assertThat(markingsAt(60, 400)).isZero();
        used = 300;
        assertThat(markingsAt(120, 700)).isOne();
    }

    @Test
    void whatSurvivesMarkingIsNeeded() {
        assertThat(markingsAt(60, 400)).isZero();
        used = 300;
        heapAfterMarking = 700;
        assertThat(markingsAt(120, 700)).isOne();
        assertThat(markingsAt(180, 1_400)).isOne();
    }

    @Test
    void aHeapThatCannotShrinkIsLeftAlone() {
        heapAfterMarking = 2_000;
        assertThat(markingsAt(60, 2_000)).isOne();
        assertThat(markingsAt(600, 2_000)).isOne();
    }
}
