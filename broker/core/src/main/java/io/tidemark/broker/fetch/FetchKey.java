package io.tidemark.broker.fetch;

import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * A partition as a client's fetch request identifies it. It is compared and hashed for each partition of each fetch,
 * so {@code equals} and {@code hashCode} are written out: the generated ones of a record are several times slower in
 * C1 code.
 *
 * @param topicId the zero id before version 13
 * @param topic empty from version 13 on
 */
public record FetchKey(Uuid topicId, String topic, int partition) {
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof FetchKey that && partition == that.partition && topicId.equals(that.topicId)
                && topic.equals(that.topic);
    }

    @Override
    public int hashCode() {
        return 31 * (31 * topicId.hashCode() + topic.hashCode()) + partition;
    }
}
