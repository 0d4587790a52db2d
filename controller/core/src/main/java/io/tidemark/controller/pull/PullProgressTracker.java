package io.tidemark.controller.pull;

import io.tidemark.common.port.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the progress of the nodes that pull. When there are too many, the one with the oldest pull is removed.
 * Confined to the controller's shard.
 */
final class PullProgressTracker {
    /** The maximum number of nodes. */
    static final int MAX_NODES = 1_000;

    /** How long a node is listed after its last pull, in milliseconds. */
    static final long FORGOTTEN_AFTER_MS = 300_000;

    private record LastPull(PullProgress progress, long committedEndOffset) {}

    private final Clock clock;
    private final Map<Integer, LastPull> byNode = new LinkedHashMap<>();

    PullProgressTracker(Clock clock) {
        this.clock = clock;
    }

    /** Records a node's pull, with the committed end offset at that time. */
    void onPull(int nodeId, long endOffset, long committedEndOffset) {
        long nowMs = clock.wallMs();
        LastPull previous = byNode.remove(nodeId);
        if (byNode.size() >= MAX_NODES)
            byNode.remove(byNode.keySet().iterator().next());
        long caughtUpMs = endOffset >= committedEndOffset ? nowMs : caughtUpBefore(previous, endOffset);
        byNode.put(nodeId, new LastPull(new PullProgress(nodeId, endOffset, nowMs, caughtUpMs),
                committedEndOffset));
    }

    /** A node that now has everything that was committed at its previous pull had caught up with that time. */
    private static long caughtUpBefore(@Nullable LastPull previous, long endOffset) {
        if (previous == null)
            return PullProgress.NEVER;
        return endOffset >= previous.committedEndOffset
                ? previous.progress.lastPullMs()
                : previous.progress.lastCaughtUpMs();
    }

    /** The nodes that have pulled recently, ordered by id. */
    List<PullProgress> all() {
        long oldestMs = clock.wallMs() - FORGOTTEN_AFTER_MS;
        List<PullProgress> all = new ArrayList<>();
        byNode.values().forEach(each -> all.add(each.progress));
        all.removeIf(each -> each.lastPullMs() < oldestMs);
        all.sort((a, b) -> Integer.compare(a.nodeId(), b.nodeId()));
        return all;
    }

    void clear() {
        byNode.clear();
    }
}
