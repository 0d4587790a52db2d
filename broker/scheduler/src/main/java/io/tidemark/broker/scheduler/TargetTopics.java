package io.tidemark.broker.scheduler;

import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.TopicSettings;
import io.tidemark.common.config.InternalTopics;
import io.tidemark.common.config.TopicConfig;
import io.tidemark.common.id.RegistryTopic;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.record.RecordBatch;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/** Looks up what the metadata says about the targets of schedules. For one task, on one thread. */
final class TargetTopics {
    /** A topic that may be the target of schedules. */
    record TargetTopic(TopicImage topic, TopicConfig config, LogConfig log) {
        int partitions() {
            return topic.partitions().size();
        }

        /** Returns how many bytes of records fit into one batch. */
        int roomBytes() {
            return Math.min(log.acceptance().maxMessageBytes(), log.rolling().segmentBytes())
                    - RecordBatch.HEADER_BYTES;
        }

        /** Returns why this topic of schedules has no room for the tombstone of one; otherwise null. */
        @Nullable
        String objectionToClaim(SimpleRecord claim) {
            return Schedule.sizeOf(claim) <= roomBytes() ? null
                    : "The key is so long that its tombstone would exceed max.message.bytes of "
                            + topic.name() + ".";
        }

        /** Returns why the topic cannot have a record, as far as that is known without its schema; otherwise null. */
        @Nullable
        String objection(Schedule schedule, SimpleRecord delivery) {
            if (schedule.partition() >= partitions())
                return "The target " + topic.name() + " has no partition " + schedule.partition() + ".";
            if (delivery.key() == null && log.acceptance().records().keysNeeded())
                return "The target " + topic.name() + " is compacted, and needs a key.";
            return Schedule.sizeOf(delivery) <= roomBytes() ? null
                    : "Without compression, the record is larger than max.message.bytes or segment.bytes of the target "
                            + topic.name()
                            + ".";
        }
    }

    private final ClusterImage image;
    private final TopicSettings settings;
    private final Map<String, Optional<TargetTopic>> byName = new HashMap<>();

    TargetTopics(MetadataCache images) {
        image = images.get();
        settings = images.settings();
    }

    /** Returns null if the topic does not exist. */
    @Nullable
    TargetTopic find(String name) {
        return byName
                .computeIfAbsent(name, _ -> Optional.ofNullable(image.topics().topic(name)).map(topic -> {
                    TopicConfig config = settings.of(name);
                    return new TargetTopic(topic, config, settings.logConfig(config));
                })).orElse(null);
    }

    /**
     * Returns why no schedule may name a topic; otherwise null. The brokers write the record, so in another topic with
     * schedules it would have their rights.
     */
    @Nullable
    String prohibition(String name) {
        if (InternalTopics.isInternal(name) || name.equals(RegistryTopic.NAME))
            return "The internal topic " + name + " cannot be the target of a schedule.";
        TargetTopic target = find(name);
        if (target == null)
            return "The target " + name + " does not exist.";
        return !target.log().acceptance().records().areSchedules() ? null
                : "The target " + name + " has scheduler.enable itself.";
    }

    /**
     * Returns why a partition accepts no writes now; otherwise null. A transaction that touched it could not even be
     * aborted.
     */
    @Nullable
    String outage(TargetTopic target, int number) {
        PartitionImage partition = target.topic().partitions().get(number);
        String name = target.topic().name() + "-" + number;
        if (image.mirrors().isReadOnly(target.topic().id()))
            return "The topic " + target.topic().name() + " is read-only until it is promoted or restored.";
        if (!partition.hasLeader())
            return "The partition " + name + " has no leader.";
        return partition.isr().size() >= TopicSettings.minInsyncReplicas(target.config(), partition) ? null
                : "The partition " + name + " has fewer in-sync replicas than min.insync.replicas.";
    }
}
