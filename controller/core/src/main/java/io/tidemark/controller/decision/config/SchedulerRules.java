package io.tidemark.controller.decision.config;

import static io.tidemark.common.config.key.TopicKeys.CLEANUP_POLICY;
import static io.tidemark.common.config.key.TopicKeys.DELETE_RETENTION_MS;
import static io.tidemark.common.config.key.TopicKeys.ERRORS_DEADLETTERQUEUE_GROUP_ENABLE;
import static io.tidemark.common.config.key.TopicKeys.REMOTE_STORAGE_ENABLE;
import static io.tidemark.common.config.key.TopicKeys.SCHEDULER_ENABLE;
import static io.tidemark.common.config.key.TopicKeys.SCHEDULER_PAUSE;

import io.tidemark.common.config.ConfigSource;
import io.tidemark.common.config.InternalTopics;
import io.tidemark.common.config.SchemaRules;
import io.tidemark.common.config.TopicConfig;
import io.tidemark.common.config.key.Parsed;
import io.tidemark.common.id.RegistryTopic;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Validates the configs of topics with {@code scheduler.enable}. */
public final class SchedulerRules {
    /** A leader must read each tombstone and transaction marker before compaction removes it. */
    private static final long MIN_DELETE_RETENTION_MS = 3_600_000;

    private SchedulerRules() {}

    /** Returns whether a topic with these configs of its own has schedules. */
    public static boolean hasSchedules(Map<String, String> configs) {
        return SCHEDULER_ENABLE.parse(configs.getOrDefault(SCHEDULER_ENABLE.name(),
                "false")) instanceof Parsed.Good<Boolean>(Boolean isEnabled) && isEnabled;
    }

    /** Returns what is invalid, in a sentence; empty if nothing is. */
    static Optional<String> problem(String name, TopicConfig topic) {
        if (!topic.get(SCHEDULER_ENABLE))
            return !topic.get(SCHEDULER_PAUSE) ? Optional.empty()
                    : Optional.of("scheduler.pause has no effect on a topic without scheduler.enable.");
        if (InternalTopics.isInternal(name) || name.equals(RegistryTopic.NAME)
                || topic.get(ERRORS_DEADLETTERQUEUE_GROUP_ENABLE))
            return Optional.of("An internal topic or a dead-letter topic cannot have scheduler.enable.");
        if (topic.source(CLEANUP_POLICY) != ConfigSource.TOPIC_CONFIG
                || !topic.get(CLEANUP_POLICY).equals(List.of("compact")))
            return Optional.of(
                    "A topic with scheduler.enable must be created with cleanup.policy=compact, and keep it:"
                            + " retention would delete pending schedules.");
        if (topic.get(REMOTE_STORAGE_ENABLE))
            return Optional.of("A topic with scheduler.enable cannot have remote storage:"
                    + " its leaders read it from their disks.");
        if (SchemaRules.of(topic) != null)
            return Optional.of("A topic with scheduler.enable cannot have schema validation of its own:"
                    + " that of each record's target applies.");
        return topic.get(DELETE_RETENTION_MS) >= MIN_DELETE_RETENTION_MS ? Optional.empty()
                : Optional.of("A topic with scheduler.enable needs a delete.retention.ms of at least "
                        + MIN_DELETE_RETENTION_MS + ": its leaders could miss a cancellation.");
    }

    /** Records that were written without the scheduler's checks would reach topics that their writers have no right to. */
    static Optional<String> changeProblem(TopicConfig before, TopicConfig after) {
        if (before.get(SCHEDULER_ENABLE).equals(after.get(SCHEDULER_ENABLE)))
            return Optional.empty();
        return Optional.of(after.get(SCHEDULER_ENABLE)
                ? "scheduler.enable can only be set for a new topic: the records of this one were not checked."
                : "scheduler.enable cannot be removed: set scheduler.pause to true, or delete the topic.");
    }
}
