package io.tidemark.broker.mirror.copy;

import io.tidemark.common.mirror.CopyProgress;
import io.tidemark.common.port.Clock;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.partition.LeaderMirroring;
import io.tidemark.replication.record.RecordBatch;
import org.jspecify.annotations.Nullable;

/**
 * How far the committed records of a copy are behind the source's. It compares no clocks of two machines, except before
 * the copy has caught up once. Times are those of the monotonic clock. Owned by the shard.
 */
final class CopyLag {
    /** The source's end counts as unknown if it was last seen longer ago. */
    static final int MAX_OBSERVATION_AGE_MS = 5_000;

    /** The source had nothing beyond an offset at a time. */
    private record Observation(long offset, long atMs) {}

    private final Clock clock;
    private final LeaderMirroring leader;
    private @Nullable Observation newest;

    /** One that the copy has not reached. It is kept until then, since under load the newest never is reached. */
    private @Nullable Observation target;
    private @Nullable Observation reached;
    private long copiedTimestampMs = RecordBatch.NO_TIMESTAMP;

    CopyLag(Clock clock, LeaderMirroring leader) {
        this.clock = clock;
        this.leader = leader;
    }

    void observed(long sourceHighWatermark, long atMs) {
        newest = new Observation(sourceHighWatermark, atMs);
        if (target == null)
            target = newest;
        update();
    }

    void appending(long timestampMs) {
        copiedTimestampMs = timestampMs;
    }

    /** Takes note of the high watermark here. */
    void update() {
        PartitionLog log = leader.log();
        if (newest == null || target == null || log.highWatermark() < target.offset())
            return;
        boolean hasAll = log.highWatermark() >= newest.offset();
        reached = hasAll ? newest : target;
        target = hasAll ? null : newest;
    }

    /** Sets those lags that are known. */
    void describe(CopyProgress.Builder progress, boolean isConnected) {
        update();
        if (isConnected && newest != null && clock.monotonicMs() - newest.atMs() <= MAX_OBSERVATION_AGE_MS)
            progress.setLagRecords(newest.offset() - leader.log().highWatermark());
        if (progress.hasLagRecords() && progress.getLagRecords() == 0)
            progress.setLagMs(0);
        else if (reached != null)
            progress.setLagMs(Math.max(1, clock.monotonicMs() - reached.atMs()));
        else if (copiedTimestampMs >= 0 && copiedTimestampMs < clock.wallMs())
            progress.setLagMs(clock.wallMs() - copiedTimestampMs);
    }
}
