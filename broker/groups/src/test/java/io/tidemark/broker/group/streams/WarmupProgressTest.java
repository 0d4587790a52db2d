package io.tidemark.broker.group.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.group.assignor.StateOffsets;
import io.tidemark.broker.group.topology.TaskId;
import io.tidemark.broker.group.topology.TaskRole;
import io.tidemark.broker.group.topology.Tasks;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

class WarmupProgressTest {
    private static final TaskId TASK = new TaskId("1", 0);
    private static final TaskId ACTIVE = new TaskId("1", 1);
    private static final Tasks ASSIGNED = new Tasks(
            new TreeMap<>(Map.of(TASK, TaskRole.WARMUP, ACTIVE, TaskRole.ACTIVE)));
    private static final long ACCEPTABLE_LAG = 10_000;
    private static final long UNKNOWN = Long.MAX_VALUE;
    private static final long HOUR_MS = 3_600_000;

    /** Returns when the warm-up ends, for a member that reports each second; after an hour at the latest. */
    private static long endMs(LongUnaryOperator offsetAtMs, Map<TaskId, Long> ends) {
        WarmupProgress progress = new WarmupProgress();
        long nowMs = 0;
        while (nowMs < HOUR_MS && progress.update(ASSIGNED,
                new StateOffsets(Map.of(TASK, offsetAtMs.applyAsLong(nowMs)), ends), ACCEPTABLE_LAG, nowMs)
                .isEmpty())
            nowMs += 1_000;
        return nowMs;
    }

    @Test
    void withAnUnknownLagItEndsWhenTheMemberOnlyFollowsNewRecords() {
        assertThat(endMs(ms -> Math.min(ms, 60_000) * 100 + ms / 10, Map.of(TASK, UNKNOWN)))
                .isEqualTo(60_000 + WarmupProgress.SETTLE_MS);
    }

    @Test
    void withoutAnyReportItEnds() {
        assertThat(endMs(_ -> 0, Map.of())).isEqualTo(WarmupProgress.SETTLE_MS);
    }

    @Test
    void withAnUnknownLagItIsBoundedEvenIfTheChangelogIsBusy() {
        assertThat(endMs(ms -> ms * 100, Map.of(TASK, UNKNOWN))).isEqualTo(WarmupProgress.MAX_WAIT_MS);
    }

    @Test
    void aPauseForAnActiveTaskDoesNotCountAsCaughtUp() {
        assertThat(endMs(_ -> 0, Map.of(TASK, UNKNOWN, ACTIVE, 1_000_000L)))
                .isEqualTo(WarmupProgress.MAX_WAIT_MS);
    }

    @Test
    void withAKnownLagItLastsAsLongAsTheMemberAdvances() {
        assertThat(endMs(ms -> ms / 1_000, Map.of(TASK, 1_000_000L))).isEqualTo(HOUR_MS);
        assertThat(endMs(_ -> 5, Map.of(TASK, 1_000_000L))).isEqualTo(WarmupProgress.MAX_WAIT_MS);
    }
}
