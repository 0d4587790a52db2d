package io.tidemark.broker.balance;

import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long tasks wait for the shards, which is what requests of clients wait for as well. Owned by one shard.
 */
final class ShardDelays {
    /** The time between two measurements, in milliseconds. */
    private static final int INTERVAL_MS = 250;

    /** The number of measurements that count: those of the last four seconds. */
    private static final int KEPT = 16;

    private final Shard shard;
    private final Clock clock;
    private final List<ShardReplicas> replicas;
    private final long[] delays = new long[KEPT];
    private final long[] isrShrinks;
    private long measured;
    private Shard.@Nullable Timer next;

    ShardDelays(Shard shard, Clock clock, List<ShardReplicas> replicas) {
        this.shard = shard;
        this.clock = clock;
        this.replicas = replicas;
        isrShrinks = new long[replicas.size()];
    }

    /** Starts to measure, unless it does already. */
    void start() {
        if (next != null)
            return;
        measured = 0;
        measure();
    }

    void stop() {
        if (next != null)
            next.cancel();
        next = null;
    }

    private void measure() {
        int slot = (int) (measured++ % KEPT);
        delays[slot] = 0;
        long sentNanos = clock.monotonicNanos();
        for (int i = 0; i < replicas.size(); i++) {
            int index = i;
            ShardReplicas each = replicas.get(i);
            each.shard().execute(() -> {
                long delayNanos = clock.monotonicNanos() - sentNanos;
                long shrinks = each.traffic().isrShrinks();
                shard.execute(() -> {
                    delays[slot] = Math.max(delays[slot], delayNanos);
                    isrShrinks[index] = shrinks;
                });
            });
        }
        next = shard.schedule(INTERVAL_MS, this::measure);
    }

    /** Returns the median of the last measurements, each of the slowest shard. */
    long medianNanos() {
        int count = (int) Math.min(measured, KEPT);
        long[] sorted = Arrays.copyOf(delays, count);
        Arrays.sort(sorted);
        return count == 0 ? 0 : sorted[count / 2];
    }

    /** Returns how often a replica has left the ISR of a partition that this broker leads. */
    long isrShrinks() {
        return Arrays.stream(isrShrinks).sum();
    }
}
