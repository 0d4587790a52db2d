package io.tidemark.broker.replica;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.PastDeletion;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.log.LogConfig;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Keeps retention from emptying a topic the moment it is undeleted. The time for which it was deleted is added to its
 * {@code retention.ms}, until the records from before have expired. Nothing was written in that time, so the log grows
 * no larger than usual. Owned by the shard that applies the metadata.
 */
final class RetentionGrace {
    static final long CHECK_MS = 60_000;

    private final Supplier<ClusterImage> images;
    private final Clock clock;
    private final Shard shard;
    private final Consumer<String> assign;
    /** When the retention of a topic must be computed again, by its name. */
    private final Map<String, Long> endsMs = new HashMap<>();
    private boolean isCheckScheduled;

    RetentionGrace(Supplier<ClusterImage> images, Clock clock, Shard shard, Consumer<String> assign) {
        this.images = images;
        this.clock = clock;
        this.shard = shard;
        this.assign = assign;
    }

    /** Returns the configuration that a topic's logs have now. */
    LogConfig extend(TopicImage topic, LogConfig config) {
        // Until a restore has finished, the operator may still choose a longer retention for all its records.
        if (images.get().mirrors().isBeingRestored(topic.id()))
            return config.with(LogConfig.Retention.FOR_EVER);
        long retentionMs = config.retention().ms();
        List<PastDeletion> deletions = images.get().deletions().of(topic.id());
        if (deletions.isEmpty() || retentionMs < 0 || retentionMs > clock.wallMs())
            return config;
        for (PastDeletion each : deletions.reversed()) {
            long endMs = each.getUndeletedAtMs() + retentionMs;
            if (endMs <= clock.wallMs())
                break;
            retentionMs += Math.max(0, each.getUndeletedAtMs() - each.getAtMs());
            endsMs.put(topic.name(), endMs);
        }
        scheduleCheck();
        return config.with(new LogConfig.Retention(retentionMs, config.retention().bytes(),
                config.retention().isFromArrival()));
    }

    private void scheduleCheck() {
        if (isCheckScheduled || endsMs.isEmpty())
            return;
        isCheckScheduled = true;
        shard.schedule(CHECK_MS, this::check);
    }

    private void check() {
        isCheckScheduled = false;
        Map.copyOf(endsMs).forEach((name, endMs) -> {
            if (endMs <= clock.wallMs() || images.get().topics().topic(name) == null) {
                endsMs.remove(name);
                assign.accept(name);
            }
        });
        scheduleCheck();
    }
}
