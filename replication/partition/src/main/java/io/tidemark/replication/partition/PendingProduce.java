package io.tidemark.replication.partition;

import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.request.ProduceResult;

/** A produce request whose batch is in the log, or will be at the end of the turn, and that is not answered yet. */
final class PendingProduce {
    final ProduceRequest request;
    final ProduceResult success;

    /** The offset that the high watermark must reach. */
    final long requiredOffset;

    final long sinceMs;
    final long deadlineMs;

    PendingProduce(ProduceRequest request, ProduceResult success, long nowMs) {
        this.request = request;
        this.success = success;
        this.requiredOffset = success.lastOffset() + 1;
        this.sinceMs = nowMs;
        this.deadlineMs = nowMs + Math.max(0, request.timeoutMs());
    }

    void succeed() {
        request.listener().answered(success);
    }

    void fail(ProduceResult result) {
        request.listener().answered(result);
    }
}
