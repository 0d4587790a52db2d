package io.tidemark.broker.node;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.EventLoopShard;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells a shard that is stuck from one that is busy. A broker with a stuck shard sends no heartbeats, so that its
 * partitions get other leaders. A shard with a long queue is left alone: new leaders would only add to its work. Owned by
 * the shard that applies the metadata.
 */
final class StuckShardDetector {
    /** How long a shard is stuck before a warning says where. */
    static final long WARN_AFTER_MS = 1_000;

    /**
     * How long a shard may be stuck if writers were held back within as long a time before. Such a load blocks writes to
     * the disk for seconds, on the other replicas too, and new leaders would make its clients send their records twice.
     */
    static final long OVERLOAD_GRACE_MS = 7_500;

    private static final int MAX_LOGGED_FRAMES = 20;
    private static final Logger LOG = LoggerFactory.getLogger(StuckShardDetector.class);

    private static final class Watched {
        private final EventLoopShard shard;
        private volatile @Nullable Thread thread;
        private long tasksBeforeProbe = -1;

        Watched(EventLoopShard shard) {
            this.shard = shard;
        }

        /** Gives the shard a task, so that it completes one even if it is idle. */
        void probe() {
            tasksBeforeProbe = shard.completedTasks();
            shard.dispatch(() -> thread = Thread.currentThread(), () -> {});
        }

        boolean isStuck() {
            return shard.completedTasks() == tasksBeforeProbe;
        }

        String stackTrace() {
            Thread running = thread;
            return running == null ? ""
                    : Arrays.stream(running.getStackTrace()).limit(MAX_LOGGED_FRAMES)
                            .map(frame -> ", at " + frame).collect(Collectors.joining());
        }
    }

    private final List<Watched> shards;
    private final Clock clock;
    private final AtomicInteger undrained = new AtomicInteger();
    private long probedNanos;
    private long overloadedUntilMs = Long.MIN_VALUE;
    private long toleratedUntilMs = Long.MIN_VALUE;
    private boolean hasWarned;

    StuckShardDetector(List<EventLoopShard> shards, Clock clock) {
        this.shards = shards.stream().map(Watched::new).toList();
        this.clock = clock;
    }

    /**
     * Counts no progress until the shards have run all tasks that they have now. A broker that was fenced must not be
     * unfenced before: its shards would act as the leaders and coordinators that they no longer are.
     */
    void requireDrain() {
        for (Watched each : shards) {
            undrained.incrementAndGet();
            each.shard.dispatch(undrained::decrementAndGet, undrained::decrementAndGet);
        }
    }

    /**
     * Returns whether the broker may send a heartbeat.
     *
     * @param isSaturated whether it holds writers back now
     */
    boolean allowsHeartbeat(boolean isSaturated) {
        long nowMs = clock.monotonicMs();
        if (!checkProgress())
            return nowMs < toleratedUntilMs && undrained.get() == 0;
        if (isSaturated)
            overloadedUntilMs = nowMs + OVERLOAD_GRACE_MS;
        toleratedUntilMs = nowMs < overloadedUntilMs ? nowMs + OVERLOAD_GRACE_MS : Long.MIN_VALUE;
        return true;
    }

    /** Returns whether each shard has completed a task since this method last returned true. */
    boolean checkProgress() {
        for (Watched each : shards) {
            if (each.isStuck()) {
                warnOnce(each);
                return false;
            }
        }
        if (undrained.get() > 0)
            return false;
        hasWarned = false;
        probedNanos = clock.monotonicNanos();
        shards.forEach(Watched::probe);
        return true;
    }

    private void warnOnce(Watched stuck) {
        long stuckMs = TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos() - probedNanos);
        if (hasWarned || stuckMs < WARN_AFTER_MS || clock.monotonicMs() < toleratedUntilMs)
            return;
        hasWarned = true;
        LOG.warn("{} has been stuck for {} ms; sending no heartbeats until it continues{}", stuck.shard,
                stuckMs, stuck.stackTrace());
    }
}
