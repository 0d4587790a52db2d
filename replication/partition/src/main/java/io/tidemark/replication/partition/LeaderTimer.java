package io.tidemark.replication.partition;

import io.tidemark.common.port.Shard;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The single timer of a partition with pending requests. It fires at the earliest deadline or at the next check for
 * silent followers, and is not set while nothing is pending. Owned by the shard.
 */
final class LeaderTimer {
    private final ReplicaContext context;
    private final LongConsumer onTimer;
    private Shard.@Nullable Timer timer;
    private long dueMs = Long.MAX_VALUE;

    /** @param onTimer called with the number of milliseconds by which the timer is late */
    LeaderTimer(ReplicaContext context, LongConsumer onTimer) {
        this.context = context;
        this.onTimer = onTimer;
    }

    /** Ensures that the timer fires at this time or earlier; {@link Long#MAX_VALUE} has no effect. */
    void fireBy(long atMs) {
        if (atMs >= dueMs)
            return;
        cancel();
        dueMs = atMs;
        timer = context.shard().schedule(atMs - context.nowMs(), this::fire);
    }

    void cancel() {
        if (timer != null)
            timer.cancel();
        timer = null;
        dueMs = Long.MAX_VALUE;
    }

    private void fire() {
        long lateMs = context.nowMs() - dueMs;
        timer = null;
        dueMs = Long.MAX_VALUE;
        onTimer.accept(lateMs);
    }
}
