package io.tidemark.broker.backup.restore;

import io.tidemark.broker.backup.store.SavedRange;
import io.tidemark.common.config.TopicConfig;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.DynamicConfigKeys;
import io.tidemark.common.config.key.Parsed;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.mirror.RestoreTarget;
import io.tidemark.common.status.RestoredTopicSummary;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;

/**
 * A topic of a restore.
 *
 * @param savedName its name in the point
 * @param defaults those of its former brokers
 * @param partitions what it gets, by partition number
 * @param wasFinished whether an earlier run has finished it
 */
record PlannedTopic(RestoreTarget target, String savedName, Map<String, String> defaults,
        List<SavedRange> partitions,
        boolean wasFinished) {
    String name() {
        return target.getName();
    }

    Uuid savedId() {
        return UuidValues.toUuid(target.getState().getRestoredTopicId());
    }

    long bytes() {
        return partitions.stream().mapToLong(SavedRange::bytes).sum();
    }

    PlannedTopic withoutExpiry() {
        return new PlannedTopic(target.toBuilder().putConfigs(TopicKeys.RETENTION_MS.name(), "-1").build(),
                savedName, defaults, partitions, wasFinished);
    }

    PlannedTopic withPartitions(List<SavedRange> others) {
        return new PlannedTopic(target, savedName, defaults, others, wasFinished);
    }

    /** Turns the former defaults into configs of the topic where this cluster has others. */
    RestoreTarget withDefaults(TopicConfig here) {
        RestoreTarget.Builder completed = target.toBuilder();
        defaults.forEach((name, value) -> {
            if (!target.containsConfigs(name) && DynamicConfigKeys.TOPIC.find(name)
                    .filter(key -> !text(here, key).equals(value)).isPresent())
                completed.putConfigs(name, value);
        });
        return completed.build();
    }

    private static <T> String text(TopicConfig config, ConfigKey<T> key) {
        return key.print(config.get(key));
    }

    private String config(ConfigKey<?> key) {
        return target.getConfigsOrDefault(key.name(), defaults.getOrDefault(key.name(), "")).strip();
    }

    boolean hasSchedules() {
        return Boolean.parseBoolean(config(TopicKeys.SCHEDULER_ENABLE));
    }

    boolean isCompacted() {
        return config(TopicKeys.CLEANUP_POLICY).contains("compact");
    }

    /** Returns a negative number if its records do not expire. */
    long retentionMs() {
        return config(TopicKeys.CLEANUP_POLICY).contains("delete")
                && TopicKeys.RETENTION_MS
                        .parse(config(TopicKeys.RETENTION_MS)) instanceof Parsed.Good<Long> parsed
                                ? parsed.value() : -1;
    }

    /** Returns whether its retention will count from the restore, given this cluster's defaults. */
    boolean isRetainedFromArrival(TopicConfig here) {
        String own = config(TopicKeys.RETENTION_FROM_ARRIVAL_ENABLE);
        return own.isEmpty() ? here.get(TopicKeys.RETENTION_FROM_ARRIVAL_ENABLE) : Boolean.parseBoolean(own);
    }

    RestoredTopicSummary.Builder summary() {
        return RestoredTopicSummary.newBuilder().setTopic(name())
                .setPartitionCount(target.getPartitionCount())
                .setReplicationFactor(target.getReplicationFactor()).setBytes(bytes())
                .setWasFinished(wasFinished);
    }
}
