package io.tidemark.broker.follow;

import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * A partition as fetch requests identify it. It is compared and hashed for each partition of each fetch, so
 * {@code equals} and {@code hashCode} are written out: the generated ones of a record are several times slower in C1
 * code.
 */
record PartitionKey(Uuid topicId, int partition) {
    static PartitionKey of(TopicIdPartition id) {
        return new PartitionKey(id.topicId(), id.partition());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof PartitionKey that && partition == that.partition
                && topicId.equals(that.topicId);
    }

    @Override
    public int hashCode() {
        return 31 * topicId.hashCode() + partition;
    }
}
