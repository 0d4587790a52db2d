package io.tidemark.broker.scheduler;

import io.tidemark.common.port.Shard;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Spaces the rounds of lanes that are behind, so that a backlog leaves most of a shard's time to its clients, however many
 * partitions have one. Lanes that keep up do not wait here. Thread-safe.
 */
public final class BacklogPace {
    /** After such a round, the shard rests for this many times its duration. */
    static final int REST_FACTOR = 5;
    /** A round that has taken longer has mostly waited for other brokers. */
    static final int MAX_ROUND_MS = 50;

    private final Map<Shard, Long> restEndsMs = new ConcurrentHashMap<>();

    /** Returns when a lane may continue whose round has left due schedules behind, by the monotonic clock. */
    long nextRoundMs(Shard shard, long beganMs, long nowMs) {
        long restMs = REST_FACTOR * Math.min(MAX_ROUND_MS, nowMs - beganMs);
        return restEndsMs.compute(shard,
                (_, endMs) -> Math.max(nowMs, endMs == null ? nowMs : endMs) + restMs);
    }
}
