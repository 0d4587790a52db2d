package io.tidemark.broker.backup.restore;

import io.tidemark.broker.backup.store.BlockReader;
import io.tidemark.broker.backup.store.LogExtent;
import io.tidemark.broker.backup.store.PartitionId;
import io.tidemark.broker.backup.store.SavedLog;
import io.tidemark.common.config.TopicConfig;
import java.io.IOException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/**
 * What retention will delete of a restore, whose records keep their timestamps. A record expires <em>soon</em> if it has
 * less than a tenth of its retention time left. That only threatens a topic whose retention goes by timestamps alone.
 */
final class RetentionForecast {
    private static final int SOON_ONE_IN = 10;

    private final class TopicForecast {
        private final PlannedTopic topic;
        /** Older records expire soon. */
        private final long horizonMs;
        private long oldestMs = pointMs;
        private long expiringBytes;

        TopicForecast(PlannedTopic topic) {
            this.topic = topic;
            horizonMs = nowMs - topic.retentionMs() + topic.retentionMs() / SOON_ONE_IN;
        }

        /** Retention deletes from the start of a log, so a younger record keeps all that follow it. */
        void add(SavedLog log) {
            if (log.getExtentsCount() > 0 && log.getExtents(0).getFirstTimestampMs() > 0)
                oldestMs = Math.min(oldestMs, log.getExtents(0).getFirstTimestampMs());
            expiringBytes += log.getExtentsList().stream()
                    .takeWhile(each -> each.getMaxTimestampMs() > 0 && each.getMaxTimestampMs() < horizonMs)
                    .mapToLong(LogExtent::getBytes).sum();
        }

        boolean losesSome() {
            return oldestMs < horizonMs;
        }

        /** The age of the point counts too, since one extent may span all of the retention time. */
        boolean losesMost() {
            return expiringBytes > topic.bytes() / 2 || nowMs - pointMs > topic.retentionMs() / 2;
        }

        long firstLossMs() {
            return Math.max(nowMs, oldestMs + topic.retentionMs());
        }
    }

    private final long pointMs;
    private final long nowMs;
    private final TopicConfig defaults;
    private final Map<Uuid, TopicForecast> bySavedId = new LinkedHashMap<>();

    RetentionForecast(RestorePlan plan, BlockReader blocks, TopicConfig defaults, long nowMs)
            throws IOException {
        this.defaults = defaults;
        this.nowMs = nowMs;
        pointMs = plan.timeMs();
        for (PlannedTopic each : plan.unfinished()) {
            if (each.bytes() > 0 && each.retentionMs() >= 0)
                bySavedId.put(each.savedId(), new TopicForecast(each));
        }
        new IntactBlocks(blocks).forEachLog(plan.point(), log -> {
            TopicForecast forecast = bySavedId.get(PartitionId.of(log).topicId());
            if (forecast != null)
                forecast.add(log);
        });
    }

    /** Returns the topics of whose restore retention would undo the most. */
    List<PlannedTopic> losingMost() {
        return byTimestamps().filter(TopicForecast::losesMost).map(each -> each.topic).toList();
    }

    private Stream<TopicForecast> byTimestamps() {
        return bySavedId.values().stream().filter(each -> !each.topic.isRetainedFromArrival(defaults));
    }

    /** Returns the topics with old records, also those that would get one more retention time. */
    List<PlannedTopic> losingAny() {
        return bySavedId.values().stream().filter(each -> each.losesMost() || each.losesSome())
                .map(each -> each.topic).toList();
    }

    /** Returns why these topics are not restored, with the remedy. */
    static String refusal(List<PlannedTopic> topics) {
        return "The records of " + RestorePlan.namesOf(topics)
                + " are so old that retention may delete most or all of them soon after the restore. "
                + "Keep them with --keep-expiring, which is --config retention.ms=-1 for such topics only, "
                + "or accept that with --allow-expiry.";
    }

    Optional<String> warning() {
        List<TopicForecast> affected = byTimestamps().filter(TopicForecast::losesSome).toList();
        return affected.stream().map(TopicForecast::firstLossMs).min(Long::compare)
                .map(atMs -> "Retention may delete the oldest records of " + namesOf(affected)
                        + (atMs == nowMs ? " at once" : " from " + Instant.ofEpochMilli(atMs) + " on")
                        + ". To keep them, restore with --keep-expiring.");
    }

    private static String namesOf(List<TopicForecast> forecasts) {
        return RestorePlan.namesOf(forecasts.stream().map(each -> each.topic).toList());
    }
}
