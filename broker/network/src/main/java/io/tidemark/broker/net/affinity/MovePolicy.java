package io.tidemark.broker.net.affinity;

import io.tidemark.common.port.Shard;
import io.tidemark.common.system.EventLoopShard;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToDoubleFunction;

/**
 * Keeps connections from crowding onto the shard of a popular partition. A move saves hand-overs, but it also gives that
 * shard the connection's system calls and its encryption, which other cores could do. Safe on any thread.
 */
public final class MovePolicy {

    /** A shard takes clients up to this utilization, or while it is hardly busier than theirs. */
    private static final double OPEN_UTILIZATION = 0.5;
    private static final double OPEN_MARGIN = 0.1;
    /** Above this utilization, connections return to their first shards if those are much less busy. */
    private static final double OVERLOADED_UTILIZATION = 0.8;
    private static final double OVERLOADED_MARGIN = 0.25;
    private static final long PERIOD_MS = EventLoopShard.UTILIZATION_PERIOD_MS;

    private final ToDoubleFunction<EventLoopShard> utilization;
    /** For each shard, the time until which recent arrivals have used up its spare capacity. */
    private final Map<Shard, AtomicLong> closedUntilMs = new ConcurrentHashMap<>();

    /** @param utilization returns the part of a core that a shard uses */
    public MovePolicy(ToDoubleFunction<EventLoopShard> utilization) {
        this.utilization = utilization;
    }

    /**
     * Returns whether a client may move now. Its load shows only in the next measurement, so until then it counts as
     * the whole load of the shard that it leaves.
     */
    boolean tryAdmit(EventLoopShard from, EventLoopShard to, long nowMs) {
        double load = utilization.applyAsDouble(from);
        double spare = Math.max(OPEN_UTILIZATION, load + OPEN_MARGIN) - utilization.applyAsDouble(to);
        AtomicLong closed = closedUntilMs.computeIfAbsent(to, _ -> new AtomicLong(Long.MIN_VALUE));
        long untilMs = closed.get();
        if (spare <= 0 || nowMs <= untilMs)
            return false;
        long costMs = (long) (PERIOD_MS * Math.min(2, load / spare));
        return closed.compareAndSet(untilMs, Math.max(untilMs, nowMs - PERIOD_MS) + costMs);
    }

    /** Returns whether a shard is near its limit, while another one could take over some of its work. */
    boolean isOverloaded(EventLoopShard shard, EventLoopShard other) {
        double load = utilization.applyAsDouble(shard);
        return load > OVERLOADED_UTILIZATION && load > utilization.applyAsDouble(other) + OVERLOADED_MARGIN;
    }
}
