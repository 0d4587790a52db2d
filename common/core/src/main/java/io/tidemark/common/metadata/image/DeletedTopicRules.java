package io.tidemark.common.metadata.image;

import io.tidemark.common.metadata.record.TopicKept;
import io.tidemark.common.metadata.record.UuidValues;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.internals.Topic;

/**
 * Which deleted topics are kept, and which are purged for their age or number. The controller decides by these rules, and
 * brokers predict its decision.
 */
public record DeletedTopicRules(long retentionMs, int maxCount) {
    /** Bounds the heap of the kept topics, which no budget counts, to a few MiB. The newest topic may have more. */
    public static final int MAX_PARTITIONS = 100_000;

    public record DuePurge(KeptTopic topic, String reason) {}

    /** Returns why a topic is not kept at its deletion, as a part of a sentence; nothing if it is. */
    public Optional<String> whyNotKept(ClusterImage image, TopicImage topic) {
        if (image.features().level(KnownFeatures.METADATA_VERSION) < KnownFeatures.WITH_DELETED_TOPICS)
            return Optional.of("metadata.version is below level " + KnownFeatures.WITH_DELETED_TOPICS);
        if (retentionMs == 0)
            return Optional.of("deleted.topic.retention.ms is 0");
        // Coordinators start anew on the successor of an internal topic, so its old state must never return.
        if (Topic.isInternal(topic.name()))
            return Optional.of("internal topics are not kept");
        // An unfinished restore would return as if it were complete.
        return image.mirrors().isBeingRestored(topic.id()) ? Optional.of("its restore is unfinished")
                : Optional.empty();
    }

    /** Returns the first purges that are due at a time, the oldest deletion first. */
    public List<DuePurge> due(DeletionsImage deletions, long agreedMs, int limit) {
        Iterator<KeptTopic> kept = deletions.oldestKept().limit(limit).iterator();
        int partitions = deletions.keptPartitions();
        List<DuePurge> purges = new ArrayList<>();
        while (kept.hasNext()) {
            KeptTopic oldest = kept.next();
            int count = deletions.keptById().size() - purges.size();
            String reason;
            if (agreedMs - oldest.deletedAtMs() >= retentionMs)
                reason = "deleted.topic.retention.ms has passed";
            else if (count > maxCount)
                reason = "deleted.topic.max.count is reached";
            else if (partitions > MAX_PARTITIONS && count > 1)
                reason = "deleted topics have over " + MAX_PARTITIONS + " partitions";
            else
                break;
            purges.add(new DuePurge(oldest, reason));
            partitions -= oldest.topic().partitions().size();
        }
        return purges;
    }

    /** Returns the deleted topics as they would be if these were kept too, before any purge. */
    public static DeletionsImage afterKeeping(ClusterImage image, List<TopicImage> topics, long nowMs) {
        DeletionsImage after = image.deletions();
        for (TopicImage each : topics)
            after = after.keep(new KeptTopic(each, image.configs().of(ConfigResource.topic(each.name())),
                    TopicKept.newBuilder().setTopicId(UuidValues.of(each.id())).setAtMs(nowMs).build()));
        return after;
    }
}
