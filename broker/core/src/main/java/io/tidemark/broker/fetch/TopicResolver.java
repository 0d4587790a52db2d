package io.tidemark.broker.fetch;

import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;

/** Resolves the topic name or id in a client's request to a partition of the newest metadata. */
@FunctionalInterface
public interface TopicResolver {
    /** Either an existing partition, or the error for the client. */
    sealed interface Resolved {
        record Known(TopicIdPartition partition) implements Resolved {}

        record Unknown(Errors error) implements Resolved {}
    }

    Resolved resolve(FetchKey key);
}
