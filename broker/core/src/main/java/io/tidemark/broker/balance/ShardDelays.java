package io.tidemark.broker.balance;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long tasks wait for the shards, which is what requests of clients wait for as well. Owned by one shard.
 */
final class ShardDelays {
    /** The time between two measurements, in milliseconds. */
    private static final int INTERVAL_MS = 250;

    /** The number of measurements that count: those of the last four seconds. */
    private static final int KEPT = 16;

    /**
     * A shard whose delays are measured.
     *
     * @param isrShrinks called on that shard
     */
    record Measured(Shard shard, LongSupplier isrShrinks) {}

    /** A task for each shard. */
    private static final class Measurement {
        private final long sentNanos;
        private int unanswered;
        private long delayNanos;

        Measurement(long sentNanos, int shards) {
            this.sentNanos = sentNanos;
            this.unanswered = shards;
        }

        /** A task that still waits has waited until now. */
        long slowestNanos(long nowNanos) {
            return unanswered > 0 ? nowNanos - sentNanos : delayNanos;
        }
    }

    private final Shard shard;
    private final Clock clock;
    private final List<Measured> measuredShards;
    private final Measurement[] measurements = new Measurement[KEPT];
    private final long[] isrShrinks;
    private long measured;
    private Shard.@Nullable Timer next;

    ShardDelays(Shard shard, Clock clock, List<Measured> measuredShards) {
        this.shard = shard;
        this.clock = clock;
        this.measuredShards = measuredShards;
        isrShrinks = new long[measuredShards.size()];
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
        Measurement measurement = new Measurement(clock.monotonicNanos(), measuredShards.size());
        measurements[(int) (measured++ % KEPT)] = measurement;
        for (int i = 0; i < measuredShards.size(); i++) {
            int index = i;
            Measured each = measuredShards.get(i);
            each.shard().execute(() -> {
                long delayNanos = clock.monotonicNanos() - measurement.sentNanos;
                long shrinks = each.isrShrinks().getAsLong();
                shard.execute(() -> {
                    measurement.unanswered--;
                    measurement.delayNanos = Math.max(measurement.delayNanos, delayNanos);
                    isrShrinks[index] = shrinks;
                });
            });
        }
        next = shard.schedule(INTERVAL_MS, this::measure);
    }

    /** Returns the median of the last measurements, each of the slowest shard. */
    long medianNanos() {
        int count = (int) Math.min(measured, KEPT);
        long nowNanos = clock.monotonicNanos();
        long[] sorted = Arrays.stream(measurements, 0, count).mapToLong(each -> each.slowestNanos(nowNanos))
                .sorted().toArray();
        return count == 0 ? 0 : sorted[count / 2];
    }

    /** Returns how often a replica has left the ISR of a partition that this broker leads. */
    long isrShrinks() {
        return Arrays.stream(isrShrinks).sum();
    }
}
