package io.tidemark.broker.follow;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.Uuid;

/**
 * Finds the topics that make up most of what a shard's followers receive from one leader. It judges whole topics, since a
 * load that is spread over many partitions can look light in each. Owned by the shard; it has an entry for each topic
 * that was written to recently.
 */
final class BulkTopics {
    static final long PERIOD_MS = 1_000;

    /** A topic is light again when it has been light in all periods of this time. */
    static final long CALM_MS = 5_000;

    /** A topic with less than this part of the busiest one's bytes is light beside it. */
    private static final int LIGHT_ONE_IN = 16;

    private static final class TopicInflow {
        private long periodBytes;
        private long bulkUntilMs = Long.MIN_VALUE;
        private boolean isBulk;
    }

    private final int minBytes;
    private final Map<Uuid, TopicInflow> topics = new HashMap<>();
    private long thresholdBytes;
    private long periodEndMs = Long.MIN_VALUE;

    /** @param minBytes a topic with fewer bytes in a period is always light */
    BulkTopics(int minBytes) {
        this.minBytes = minBytes;
    }

    /** Counts records, and returns whether they make a light topic a candidate for {@link #add}. */
    boolean received(Uuid topicId, int bytes, long nowMs) {
        if (nowMs >= periodEndMs)
            beginPeriod(nowMs);
        TopicInflow topic = topics.computeIfAbsent(topicId, _ -> new TopicInflow());
        topic.periodBytes += bytes;
        if (topic.periodBytes >= thresholdBytes)
            topic.bulkUntilMs = nowMs + CALM_MS;
        return !topic.isBulk && nowMs < topic.bulkUntilMs;
    }

    private void beginPeriod(long nowMs) {
        thresholdBytes = minBytes;
        topics.values().removeIf(each -> nowMs >= each.bulkUntilMs);
        for (TopicInflow each : topics.values()) {
            thresholdBytes = Math.max(thresholdBytes, each.periodBytes / LIGHT_ONE_IN);
            each.periodBytes = 0;
        }
        periodEndMs = nowMs + PERIOD_MS;
    }

    void add(Uuid topicId) {
        topics.computeIfAbsent(topicId, _ -> new TopicInflow()).isBulk = true;
    }

    boolean contains(Uuid topicId) {
        TopicInflow topic = topics.get(topicId);
        return topic != null && topic.isBulk;
    }
}
