package io.tidemark.replication.request;

import org.apache.kafka.common.protocol.Errors;

/** Callback of a pending DeleteRecords request. Called on the shard, once. */
public interface DeleteListener {
    /**
     * Called when the records are deleted on all replicas that count, or with the error that prevented it.
     *
     * @param lowWatermark the first offset that a live replica may still have; -1 if it is not known
     */
    void answered(Errors error, long lowWatermark);
}
