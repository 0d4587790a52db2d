package io.tidemark.controller.pull;

import io.tidemark.common.port.Clock;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Compares the clocks of the nodes that pull, by the times in their requests. The time that a request is under way makes
 * its clock appear to be a little behind. Most nodes have the time in the middle; of two, the earlier one counts, since
 * a clock that runs ahead deletes records too early. Confined to the controller's shard.
 */
final class ClockOffsets {
    /** How long a node counts after its last pull, in milliseconds. */
    static final long FORGOTTEN_AFTER_MS = 60_000;

    /** How long the middle is used, in milliseconds, so that it is not computed for each of many nodes. */
    private static final long MIDDLE_MS = 1_000;

    /** Among so few nodes a new one may move the middle far, so it is computed at once. */
    private static final int FEW_NODES = 100;

    /** How long the first node waits for a second one, before its own clock counts as that of most nodes. */
    static final long ALONE_AFTER_MS = 10_000;

    /** @param aheadMs ahead of the controller's monotonic clock, so that a jump of its wall clock outdates no reading */
    private record Reading(long aheadMs, long atMs) {}

    private final Clock clock;
    private final Map<Integer, Reading> byNode = new LinkedHashMap<>();
    private long firstPullMs;
    private long middleMs;
    private long computedAtMs = Long.MIN_VALUE;

    ClockOffsets(Clock clock) {
        this.clock = clock;
    }

    /**
     * Records the time of a node's clock.
     *
     * @param wallMs 0 if the node does not send it
     */
    void onPull(int nodeId, long wallMs) {
        if (wallMs == 0)
            return;
        if (byNode.isEmpty())
            firstPullMs = clock.monotonicMs();
        boolean isNew = byNode.remove(nodeId) == null;
        if (byNode.size() >= PullProgressTracker.MAX_NODES)
            byNode.remove(byNode.keySet().iterator().next());
        byNode.put(nodeId, new Reading(wallMs - clock.monotonicMs(), clock.monotonicMs()));
        if ((isNew && byNode.size() <= FEW_NODES) || clock.monotonicMs() - computedAtMs >= MIDDLE_MS)
            compute();
    }

    private void compute() {
        long nowMs = clock.monotonicMs();
        byNode.values().removeIf(each -> nowMs - each.atMs >= FORGOTTEN_AFTER_MS);
        long[] sorted = byNode.values().stream().mapToLong(Reading::aheadMs).sorted().toArray();
        middleMs = sorted[(sorted.length - 1) / 2];
        computedAtMs = nowMs;
    }

    /** How far a node's clock is ahead of those of most nodes; empty if that is unknown. */
    OptionalLong aheadMs(int nodeId) {
        Reading known = byNode.get(nodeId);
        boolean isTooEarly = byNode.size() == 1 && clock.monotonicMs() - firstPullMs < ALONE_AFTER_MS;
        return known == null || isTooEarly ? OptionalLong.empty() : OptionalLong.of(known.aheadMs - middleMs);
    }

    void clear() {
        byNode.clear();
    }
}
