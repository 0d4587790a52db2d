package io.tidemark.controller.decision.config;

import static io.tidemark.common.config.key.TopicKeys.ERRORS_DEADLETTERQUEUE_GROUP_ENABLE;
import static io.tidemark.common.config.key.TopicKeys.LOCAL_RETENTION_BYTES;
import static io.tidemark.common.config.key.TopicKeys.LOCAL_RETENTION_MS;
import static io.tidemark.common.config.key.TopicKeys.MAX_COMPACTION_LAG_MS;
import static io.tidemark.common.config.key.TopicKeys.MIN_COMPACTION_LAG_MS;
import static io.tidemark.common.config.key.TopicKeys.REMOTE_COPY_LAG_BYTES;
import static io.tidemark.common.config.key.TopicKeys.REMOTE_COPY_LAG_MS;
import static io.tidemark.common.config.key.TopicKeys.REMOTE_LOG_DELETE_ON_DISABLE;
import static io.tidemark.common.config.key.TopicKeys.REMOTE_STORAGE_ENABLE;
import static io.tidemark.common.config.key.TopicKeys.RETENTION_BYTES;
import static io.tidemark.common.config.key.TopicKeys.RETENTION_MS;
import static io.tidemark.common.config.key.TopicKeys.SCHEMA_PAYLOAD_VALIDATION;

import io.tidemark.common.audit.AuditTopic;
import io.tidemark.common.config.InternalTopics;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.SchemaRules;
import io.tidemark.common.config.TopicConfig;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.TieringKeys;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.id.RegistryTopic;
import io.tidemark.common.metadata.image.FeaturesImage;
import io.tidemark.common.metadata.image.KnownFeatures;
import java.util.List;
import java.util.Optional;

/** Validates the effective configs of a topic together. */
final class TopicRules {
    /** For {@code local.retention.ms} and {@code local.retention.bytes}: the same as the total retention. */
    private static final long ALL = -2;

    private static final long NO_LIMIT = -1;

    private TopicRules() {}

    /** Returns what is invalid, in a sentence; empty if nothing is. */
    static Optional<String> problem(String name, TopicConfig topic, NodeConfig node) {
        if (topic.get(MIN_COMPACTION_LAG_MS) > topic.get(MAX_COMPACTION_LAG_MS))
            return Optional.of(order(topic, MIN_COMPACTION_LAG_MS, MAX_COMPACTION_LAG_MS));
        if (AuditTopic.is(name) && !takesEvents(topic))
            return Optional.of("The audit topic needs cleanup.policy=delete, and a max.message.bytes and a"
                    + " segment.bytes of at least " + AuditTopic.MAX_BATCH_BYTES + ".");
        return topic.get(REMOTE_STORAGE_ENABLE) ? remoteProblem(name, topic, node) : Optional.empty();
    }

    private static boolean takesEvents(TopicConfig topic) {
        return topic.get(TopicKeys.CLEANUP_POLICY).equals(List.of("delete"))
                && topic.get(TopicKeys.MAX_MESSAGE_BYTES) >= AuditTopic.MAX_BATCH_BYTES
                && topic.get(TopicKeys.SEGMENT_BYTES) >= AuditTopic.MAX_BATCH_BYTES;
    }

    /** Returns what is invalid about a change, in a sentence; empty if nothing is. */
    static Optional<String> changeProblem(String name, TopicConfig before, TopicConfig after) {
        if (name.equals(RegistryTopic.NAME) && !before.get(TopicKeys.CLEANUP_POLICY).contains("delete")
                && after.get(TopicKeys.CLEANUP_POLICY).contains("delete"))
            return Optional
                    .of("cleanup.policy of " + name + " must stay compact: retention would delete schemas.");
        boolean isSwitchedOff = before.get(REMOTE_STORAGE_ENABLE) && !after.get(REMOTE_STORAGE_ENABLE);
        return !isSwitchedOff || after.get(REMOTE_LOG_DELETE_ON_DISABLE) ? Optional.empty()
                : Optional.of("remote.storage.enable cannot become false while records are in remote storage:"
                        + " set remote.log.delete.on.disable to true to delete them, or remote.log.copy.disable to true"
                        + " to keep them and upload nothing further.");
    }

    /** Returns why schema validation would not apply to every record of a topic that asks for it. */
    static Optional<String> validationProblem(String name, TopicConfig topic, FeaturesImage features) {
        if (SchemaRules.of(topic) == null)
            return !topic.get(SCHEMA_PAYLOAD_VALIDATION) ? Optional.empty()
                    : Optional.of("schema.payload.validation has no effect alone: set it to false, or set"
                            + " confluent.value.schema.validation or confluent.key.schema.validation to true.");
        if (InternalTopics.isInternal(name) || name.equals(RegistryTopic.NAME)
                || topic.get(ERRORS_DEADLETTERQUEUE_GROUP_ENABLE))
            return Optional.of("An internal topic or a dead-letter topic cannot have schema validation:"
                    + " brokers write records without a schema to it.");
        if (features.level(KnownFeatures.METADATA_VERSION) < KnownFeatures.WITH_SCHEMA_VALIDATION)
            return Optional.of("Schema validation needs level " + KnownFeatures.WITH_SCHEMA_VALIDATION
                    + " of metadata.version, since older brokers would ignore it: upgrade all nodes, then run"
                    + " 'tidemark features upgrade'.");
        return Optional.empty();
    }

    private static Optional<String> remoteProblem(String name, TopicConfig topic, NodeConfig node) {
        if (!node.get(TieringKeys.REMOTE_LOG_STORAGE_SYSTEM_ENABLE))
            return Optional.of("remote.storage.enable cannot be true while "
                    + TieringKeys.REMOTE_LOG_STORAGE_SYSTEM_ENABLE + " is false on the active controller."
                    + " Set it on all nodes, also those that are only controllers.");
        if (InternalTopics.NAMES.contains(name))
            return Optional.of("remote.storage.enable cannot be true for " + name
                    + ": brokers read it from their disks.");
        return localProblem(topic, LOCAL_RETENTION_MS, RETENTION_MS)
                .or(() -> localProblem(topic, LOCAL_RETENTION_BYTES, RETENTION_BYTES))
                .or(() -> lagProblem(topic, REMOTE_COPY_LAG_MS, LOCAL_RETENTION_MS, RETENTION_MS))
                .or(() -> lagProblem(topic, REMOTE_COPY_LAG_BYTES, LOCAL_RETENTION_BYTES, RETENTION_BYTES));
    }

    private static Optional<String> lagProblem(TopicConfig topic, ConfigKey<Long> lag, ConfigKey<Long> local,
            ConfigKey<Long> whole) {
        ConfigKey<Long> limit = topic.get(local) == ALL ? whole : local;
        boolean fits = topic.get(limit) < 0 || topic.get(lag) <= topic.get(limit);
        return fits ? Optional.empty() : Optional.of(order(topic, lag, limit));
    }

    private static Optional<String> localProblem(TopicConfig topic, ConfigKey<Long> local,
            ConfigKey<Long> whole) {
        long localValue = topic.get(local);
        long total = topic.get(whole);
        boolean fits = localValue == ALL || total == NO_LIMIT
                || (localValue != NO_LIMIT && localValue <= total);
        return fits ? Optional.empty() : Optional.of(order(topic, local, whole));
    }

    private static String order(TopicConfig topic, ConfigKey<Long> low, ConfigKey<Long> high) {
        return low + " is " + topic.get(low) + ", but must be at most " + high + ", which is "
                + topic.get(high) + ": lower the first or raise the second.";
    }
}
