package io.tidemark.broker.group.api;

import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.group.topology.InternalTopic;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates the internal topics of Kafka Streams applications. Safe on any thread. */
@FunctionalInterface
public interface InternalTopicCreation {
    /**
     * Begins to create topics with the rights of a client, unless this is under way.
     *
     * @return why that is impossible, in a sentence; null if it is not
     */
    @Nullable
    String create(List<InternalTopic> topics, ApiRequest<?> client);
}
