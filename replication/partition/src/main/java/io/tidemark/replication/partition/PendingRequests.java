package io.tidemark.replication.partition;

import io.tidemark.replication.flow.WriteGate;
import io.tidemark.replication.request.ProduceResult;
import org.apache.kafka.common.protocol.Errors;

/** The requests that wait at one replica. They outlast its roles. Owned by the shard. */
record PendingRequests(PendingFetches fetches, PendingProduces produces, PendingDeletes deletes,
        WriteGate gate) {
    /** Fails the requests that only a leader can complete. */
    void failWrites(Errors error) {
        produces.failAll(ProduceResult.failed(error));
        deletes.failAll(error);
        gate.reset();
    }
}
