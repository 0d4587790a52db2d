package io.tidemark.replication.partition;

import io.tidemark.replication.isr.IsrTracker;
import io.tidemark.replication.replica.LocalReplica;
import io.tidemark.replication.replica.LogTrimming;
import io.tidemark.replication.request.DeleteListener;
import org.apache.kafka.common.protocol.Errors;

/** Carries out a leader's DeleteRecords requests. Owned by the shard; ends with the leader epoch. */
final class LeaderDeletes {
    private final ReplicaContext context;
    private final LocalReplica local;
    private final LogTrimming trimming;
    private final IsrTracker isr;
    private final LeaderTiering tiering;
    private final PendingDeletes pending;
    private final LeaderTimer timer;

    LeaderDeletes(ReplicaContext context, LocalReplica local, LogTrimming trimming, IsrTracker isr,
            LeaderTiering tiering, PendingDeletes pending, LeaderTimer timer) {
        this.context = context;
        this.local = local;
        this.trimming = trimming;
        this.isr = isr;
        this.tiering = tiering;
        this.pending = pending;
        this.timer = timer;
    }

    /**
     * Deletes the records below {@code offset}, or with -1 below the high watermark, and adds a pending request that
     * completes when all replicas that are alive or could lead have done the same.
     *
     * @return the error if the request was refused, or {@link Errors#NONE}
     */
    Errors delete(long offset, int timeoutMs, DeleteListener listener) {
        if (isr.registration().isReadOnly())
            return Errors.POLICY_VIOLATION;
        long start = offset == -1 ? local.log().highWatermark() : offset;
        if (start < 0 || start > local.log().highWatermark())
            return Errors.OFFSET_OUT_OF_RANGE;
        if (pending.size() >= context.limits().maxWaitingDeletes())
            return Errors.REQUEST_TIMED_OUT;
        tiering.deleteBelow(start, () -> {
            trimming.deleteBelow(start);
            check();
        });
        pending.add(start, context.nowMs() + Math.max(0, timeoutMs), listener);
        check();
        setTimer();
        return Errors.NONE;
    }

    private boolean isIdle() {
        return pending.size() == 0;
    }

    void setTimer() {
        timer.fireBy(pending.earliestDeadlineMs());
    }

    /** Fails the requests whose timeout has expired. */
    void expire() {
        pending.expire(context.nowMs(), lowWatermark());
    }

    /** Completes the requests whose records are gone from all replicas. */
    void check() {
        if (!isIdle())
            pending.complete(lowWatermark());
    }

    /** Returns the lowest durable log start offset of all replicas that are alive or could become leader. */
    private long lowWatermark() {
        long own = Math.min(local.log().durableLogStartOffset(), tiering.logStartOffset());
        return Math.min(own, isr.minLogStartOffset());
    }
}
