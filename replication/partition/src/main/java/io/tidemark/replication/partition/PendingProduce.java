package io.tidemark.replication.partition;

import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.request.ProduceResult;
import io.tidemark.replication.request.UncommittedBatch;

/**
 * A produce request whose batch is in the log, or will be at the end of the turn, and that is not answered yet.
 *
 * @param sinceMs when it started to wait
 */
record PendingProduce(ProduceRequest request, ProduceResult success, int leaderEpoch, long sinceMs) {
    /** The offset that the high watermark must reach. */
    long requiredOffset() {
        return success.lastOffset() + 1;
    }

    long deadlineMs() {
        return sinceMs + Math.max(0, request.timeoutMs());
    }

    /** Whether it waits for the followers even while its leader holds the lease. */
    boolean requiresCommit() {
        return request.acks() == ProduceRequest.ALL;
    }

    /** Whether an early error is harmless: the client sends the batch again, and it is stored once. */
    boolean isSafeToRetry() {
        return !request.listener().isDuplicatedByRetry();
    }

    void succeed() {
        request.listener().answered(success);
    }

    void fail(ProduceResult result) {
        request.listener().failedAfterAppend(result,
                new UncommittedBatch(leaderEpoch, success, deadlineMs()));
    }
}
