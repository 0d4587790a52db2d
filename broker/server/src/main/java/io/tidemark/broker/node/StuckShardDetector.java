package io.tidemark.broker.node;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.common.system.EventLoopShard;
import io.tidemark.common.task.Countdown;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells a shard that is stuck from one that is busy. A shard is busy while it completes tasks, however long its queue is, and for
 * some time while it uses the CPU, as when it loads classes on a starved machine. New leaders would only add to its work.
 * Owned by the shard that applies the metadata.
 */
final class StuckShardDetector {
    /** A shorter delay is not worth a comparison with other brokers. */
    static final long MIN_STUCK_MS = 300;

    /** How long a shard is stuck before a warning says where. */
    static final long WARN_AFTER_MS = 1_000;

    /** A task that computes for longer than this is taken for an endless loop. */
    static final long MAX_TASK_MS = 7_500;

    private static final int MAX_LOGGED_FRAMES = 20;
    private static final Logger LOG = LoggerFactory.getLogger(StuckShardDetector.class);

    private final class Watched {
        private final Shard shard;
        private final LongSupplier completedTasks;
        private volatile @Nullable Thread thread;
        private long tasksBeforeProbe = -1;
        private long probedMs;
        private long cpuNanos;
        private long ranMs;
        private boolean hasWarned;

        Watched(Shard shard, LongSupplier completedTasks) {
            this.shard = shard;
            this.completedTasks = completedTasks;
            shard.dispatch(() -> thread = Thread.currentThread(), () -> {});
        }

        long check(long nowMs) {
            Thread running = thread;
            long usedNanos = running == null ? -1 : cpuTime.applyAsLong(running);
            if (completedTasks.getAsLong() != tasksBeforeProbe)
                probe(nowMs);
            else if (usedNanos != cpuNanos && nowMs - probedMs < MAX_TASK_MS)
                ranMs = nowMs;
            cpuNanos = usedNanos;
            if (nowMs - ranMs >= WARN_AFTER_MS && !hasWarned) {
                hasWarned = true;
                LOG.warn("{} has been stuck for {} ms{}", shard, nowMs - probedMs, stackTrace());
            }
            return stuckMs(nowMs);
        }

        /** Gives the shard a task, so that it completes one even if it is idle. */
        private void probe(long nowMs) {
            tasksBeforeProbe = completedTasks.getAsLong();
            probedMs = nowMs;
            ranMs = nowMs;
            hasWarned = false;
            shard.dispatch(() -> {}, () -> {});
        }

        long stuckMs(long nowMs) {
            return completedTasks.getAsLong() == tasksBeforeProbe && nowMs - ranMs >= MIN_STUCK_MS
                    ? nowMs - ranMs
                    : 0;
        }

        private String stackTrace() {
            Thread running = thread;
            return running == null ? ""
                    : Arrays.stream(running.getStackTrace()).limit(MAX_LOGGED_FRAMES)
                            .map(frame -> ", at " + frame).collect(Collectors.joining());
        }
    }

    private final List<Watched> shards;
    private final Clock clock;
    private final ToLongFunction<Thread> cpuTime;

    StuckShardDetector(List<EventLoopShard> shards, Clock clock, ToLongFunction<Thread> cpuTime) {
        this(shards, EventLoopShard::completedTasks, clock, cpuTime);
    }

    <S extends Shard> StuckShardDetector(List<S> shards, ToLongFunction<S> completedTasks, Clock clock,
            ToLongFunction<Thread> cpuTime) {
        this.clock = clock;
        this.cpuTime = cpuTime;
        this.shards = shards.stream().map(each -> new Watched(each, () -> completedTasks.applyAsLong(each)))
                .toList();
    }

    /** Returns the longest time for which a shard has been stuck, as far as earlier calls have seen; 0 if none is. */
    long check() {
        long stuckMs = 0;
        for (Watched each : shards)
            stuckMs = Math.max(stuckMs, each.check(clock.monotonicMs()));
        return stuckMs;
    }

    boolean isStuck(Shard shard) {
        return shards.stream()
                .anyMatch(each -> each.shard.equals(shard) && each.stuckMs(clock.monotonicMs()) > 0);
    }

    /** Runs a task, on any thread, once the shards have run all tasks that they have now. */
    void whenDrained(Runnable task) {
        Countdown undrained = new Countdown(shards.size(), task);
        for (Watched each : shards)
            each.shard.dispatch(undrained::countDown, undrained::countDown);
    }
}
