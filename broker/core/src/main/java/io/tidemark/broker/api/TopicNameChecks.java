package io.tidemark.broker.api;

import io.tidemark.common.config.InternalTopics;
import org.apache.kafka.common.internals.Topic;

/** Checks of topic names. */
public final class TopicNameChecks {
    private TopicNameChecks() {}

    /** Returns whether the name is not valid for a topic. */
    public static boolean isInvalid(String name) {
        return !Topic.isValid(name);
    }

    /** Returns whether it is a topic that brokers keep their own state in. */
    public static boolean isInternal(String name) {
        return InternalTopics.isInternal(name);
    }
}
