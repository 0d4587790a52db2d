package io.tidemark.common.metadata.text;

import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** Looks up the names of topics, deleted ones included. */
@FunctionalInterface
public interface TopicNameLookup {
    /** The name of the topic with this id; null where it is unknown. */
    @Nullable
    String name(Uuid topicId);
}
