package io.tidemark.broker.api;

import java.util.Set;
import org.apache.kafka.common.internals.Topic;

/** Checks of topic names. */
public final class TopicNameChecks {
    private static final Set<String> INTERNAL = Set.of(Topic.GROUP_METADATA_TOPIC_NAME,
            Topic.TRANSACTION_STATE_TOPIC_NAME, Topic.SHARE_GROUP_STATE_TOPIC_NAME);

    private TopicNameChecks() {}

    /** Returns whether the name is not valid for a topic. */
    public static boolean isInvalid(String name) {
        return !Topic.isValid(name);
    }

    /** Returns whether it is a topic that brokers keep their own state in. */
    public static boolean isInternal(String name) {
        return INTERNAL.contains(name);
    }
}
