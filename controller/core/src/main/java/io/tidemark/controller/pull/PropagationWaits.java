package io.tidemark.controller.pull;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.port.Shard;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;

/**
 * Holds responses to clients until the unfenced brokers have applied what was committed before. A client that has
 * created a topic then finds it on any broker. A broker's pull shows what it has applied. Confined to the controller's
 * shard.
 */
final class PropagationWaits {
    /** How long a slow broker may delay a response. */
    static final int MAX_WAIT_MS = 250;

    /** Further responses are sent at once. */
    static final int MAX_WAITING = 1_024;

    private record Wait(long endOffset, Runnable done, Shard.Timer timer) {}

    private final Shard shard;

    /** In the order of their offsets, and of their timers. */
    private final Queue<Wait> waits = new ArrayDeque<>();

    /** The end offset of each registered broker's last pull. */
    private final Map<Integer, Long> applied = new HashMap<>();

    PropagationWaits(Shard shard) {
        this.shard = shard;
    }

    /** Runs {@code done} when the brokers have this image, possibly at once. */
    void add(ClusterImage committed, Runnable done) {
        long endOffset = committed.endOffset();
        if (waits.size() >= MAX_WAITING || appliedByAll(committed) >= endOffset)
            done.run();
        else
            waits.add(new Wait(endOffset, done, shard.schedule(MAX_WAIT_MS, () -> completeUpTo(endOffset))));
    }

    void onPull(int nodeId, long endOffset, ClusterImage committed) {
        if (committed.brokers().broker(nodeId) != null)
            applied.put(nodeId, endOffset);
        if (!waits.isEmpty())
            completeUpTo(appliedByAll(committed));
    }

    /** Completes all waits, and forgets the brokers. */
    void clear() {
        applied.clear();
        completeUpTo(Long.MAX_VALUE);
    }

    private long appliedByAll(ClusterImage committed) {
        long least = Long.MAX_VALUE;
        for (BrokerImage each : committed.brokers().all()) {
            if (!each.isFenced())
                least = Math.min(least, applied.getOrDefault(each.id(), 0L));
        }
        return least;
    }

    private void completeUpTo(long endOffset) {
        while (!waits.isEmpty() && waits.element().endOffset <= endOffset) {
            Wait wait = waits.remove();
            wait.timer.cancel();
            wait.done.run();
        }
    }
}
