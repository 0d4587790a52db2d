package io.tidemark.broker.group.streams;

import io.tidemark.broker.group.assignor.StateOffsets;
import io.tidemark.broker.group.topology.TaskId;
import io.tidemark.broker.group.topology.TaskRole;
import io.tidemark.broker.group.topology.Tasks;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Ends the warm-ups of one member whose reported lag would never become acceptable. Kafka Streams takes the end of a
 * changelog from the records that it reads, so the lag of a task with an empty store stays unknown.
 */
final class WarmupProgress {
    /** How often a member reports offsets while it warms up tasks, if its heartbeats are that frequent. */
    static final int REPORT_INTERVAL_MS = 1_000;

    /** With an unknown lag, a member has caught up if it reads at most the acceptable lag in this time. */
    static final int SETTLE_MS = 10_000;

    /** The longest warm-up with an unknown lag, and the longest standstill of one with a known lag. */
    static final int MAX_WAIT_MS = 600_000;

    /** A warm-up that began at {@code startMs}, and last made progress at {@code advancedMs}, to {@code offset}. */
    private record Progress(long startMs, long advancedMs, long offset) {}

    private final Map<TaskId, Progress> running = new HashMap<>();

    /** Notes the member's latest offsets, and returns the warm-up tasks that the group no longer waits for. */
    Set<TaskId> update(Tasks assigned, StateOffsets offsets, long acceptableLag, long nowMs) {
        running.keySet().removeIf(task -> !assigned.has(task, TaskRole.WARMUP));
        // Kafka Streams pauses warm-ups while it restores active tasks.
        boolean isPaused = offsets.ends().keySet().stream()
                .anyMatch(task -> assigned.has(task, TaskRole.ACTIVE));
        Set<TaskId> ended = new HashSet<>();
        assigned.roles().forEach((task, role) -> {
            if (role != TaskRole.WARMUP)
                return;
            long offset = offsets.told().getOrDefault(task, 0L);
            boolean isLagKnown = offsets.knowsEnd(task);
            Progress progress = running.getOrDefault(task, new Progress(nowMs, nowMs, offset));
            if (isPaused || offset - progress.offset() > (isLagKnown ? 0 : acceptableLag))
                progress = new Progress(progress.startMs(), nowMs, offset);
            running.put(task, progress);
            if (hasEnded(progress, isLagKnown, nowMs))
                ended.add(task);
        });
        return ended;
    }

    private static boolean hasEnded(Progress progress, boolean isLagKnown, long nowMs) {
        long idleMs = nowMs - progress.advancedMs();
        return isLagKnown ? idleMs >= MAX_WAIT_MS
                : idleMs >= SETTLE_MS || nowMs - progress.startMs() >= MAX_WAIT_MS;
    }
}
