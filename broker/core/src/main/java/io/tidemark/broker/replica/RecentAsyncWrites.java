package io.tidemark.broker.replica;

import io.tidemark.common.metadata.record.AsyncTopics;
import io.tidemark.common.metadata.record.UuidValue;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.controller.call.AsyncTopicsField;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;

/**
 * The topics for which this broker has recently accepted writes with acks 0 or 1, or of old clients. Beyond
 * {@link AsyncTopicsField#MAX_TOPICS} every topic counts. Thread-safe; times are those of the monotonic clock.
 */
final class RecentAsyncWrites {
    /** For how long a write counts. That covers writers with pauses, and keeps changes of the metadata rare. */
    static final long RETENTION_MS = TimeUnit.HOURS.toMillis(1);

    /** For how long a backlog counts. Leaders look for one only from time to time, and may miss it. */
    static final long BACKLOG_RETENTION_MS = 10_000;

    private final ConcurrentSkipListMap<Uuid, Long> lastWriteMs = new ConcurrentSkipListMap<>();
    private volatile long lastOverflowMs = Long.MIN_VALUE;
    private volatile long lastBacklogMs = Long.MIN_VALUE;

    void recordBacklog(Uuid topicId, long nowMs) {
        if (covers(topicId, nowMs))
            lastBacklogMs = nowMs;
    }

    /** Returns whether the followers of any of the topics have recently had a backlog. */
    boolean hasBacklog(long nowMs) {
        return lastBacklogMs > nowMs - BACKLOG_RETENTION_MS;
    }

    void record(Uuid topicId, long nowMs) {
        if (lastWriteMs.size() < AsyncTopicsField.MAX_TOPICS || lastWriteMs.containsKey(topicId))
            lastWriteMs.put(topicId, nowMs);
        else
            lastOverflowMs = nowMs;
    }

    /** Returns whether a topic is known to count. Unlike {@link #record} it writes no shared memory. */
    boolean covers(Uuid topicId, long nowMs) {
        return lastWriteMs.containsKey(topicId) || lastOverflowMs > nowMs - RETENTION_MS;
    }

    /** Returns the present topics, and forgets the others. */
    AsyncTopics topics(long nowMs) {
        long expiredMs = nowMs - RETENTION_MS;
        lastWriteMs.values().removeIf(ms -> ms <= expiredMs);
        List<UuidValue> ids = lastWriteMs.keySet().stream().map(UuidValues::of).toList();
        // Several shards may have passed the bound at once.
        return lastOverflowMs > expiredMs || ids.size() > AsyncTopicsField.MAX_TOPICS
                ? AsyncTopics.newBuilder().setAll(true).build()
                : AsyncTopics.newBuilder().addAllIds(ids).build();
    }
}
