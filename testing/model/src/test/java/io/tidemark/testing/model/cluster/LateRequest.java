package io.tidemark.testing.model.cluster;

import io.tidemark.replication.request.PartitionFetch;
import org.apache.kafka.common.message.AlterPartitionRequestData;

/** A request whose sender no longer waits for it. It arrives at any time, or never. */
sealed interface LateRequest {
    record LateProposal(AlterPartitionRequestData request) implements LateRequest {}

    record LateFetch(int follower, int leader, PartitionFetch fetch) implements LateRequest {}
}
