package io.tidemark.replication.partition;

import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.directory.RecordLosses;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.replica.LocalReplica;
import io.tidemark.replication.request.FetchPosition;
import io.tidemark.replication.request.LeaderResponse;
import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.Errors;

/**
 * Passes to the node's {@link RecordLosses} the events that show whether a partition has lost records. Owned by the
 * shard.
 */
final class LossReporting {
    private final LocalReplica local;

    /**
     * The high watermark below which a compacted log was cut, until the leader shows whether that is a loss; else 0.
     */
    private long formerHighWatermark;

    LossReporting(LocalReplica local) {
        this.local = local;
    }

    /** Called with each registration that a replica applies, before it appends as a leader. */
    static void onRegistration(ReplicaContext context, LocalReplica local, PartitionRegistration next) {
        if (!next.hasLeader() || !next.isr().contains(context.brokerId()))
            return;
        LogDirectory directory = local.directory();
        boolean isLost = directory.losses().settle(local.id(), local.log().logEndOffset(),
                next.isr().size() == 1, local.log().config().flushing().messages() == 1);
        // New records soon fill the same offsets. After a crash they would pass for the lost ones, so this cannot wait
        // for the next checkpoint.
        if (isLost && directory.losses().requestWrite())
            context.jobs().onIo(directory::checkpointLosses);
    }

    /**
     * Called before a follower truncates its log; the truncation writes the checkpoints. Two kinds of logs are cut below
     * their high watermarks without a loss: those of mirrors, which discard what their source lacks; and compacted
     * ones, if the leader's epoch begins at the first offset of a gap, which only its next response shows.
     */
    void onTruncation(PartitionRegistration registration, long offset) {
        PartitionLog log = local.log();
        boolean isCompacted = log.config().compaction().isOn() || log.cleanedUpTo() > 0;
        long first = Math.max(offset, log.logStartOffset());
        if (first >= log.highWatermark() || registration.mirroring() != null)
            return;
        if (isCompacted)
            formerHighWatermark = Math.max(formerHighWatermark, log.highWatermark());
        else
            local.directory().losses().addTruncated(local.id(), first, log.highWatermark());
    }

    /**
     * Called before a follower applies a response. A gap that compaction has left reaches at least to the former high
     * watermark. So records are lost if the leader's log goes on before that offset, or ends there.
     */
    void onResponse(FetchPosition sent, LeaderResponse response) {
        long end = local.log().logEndOffset();
        if (formerHighWatermark == 0 || sent.fetchOffset() != end || response.error() != Errors.NONE
                || response.diverging() != null)
            return;
        ByteBuffer records = response.records();
        boolean hasBatch = records.remaining() >= RecordBatch.HEADER_BYTES;
        // A throttled or cold read has no records either, although the log goes on.
        if (!hasBatch && response.highWatermark() != end)
            return;
        long next = hasBatch ? new RecordBatch().wrap(records, records.position()).baseOffset() : end;
        if (Math.max(next, end) < formerHighWatermark)
            local.directory().losses().addTruncated(local.id(), end, formerHighWatermark);
        formerHighWatermark = 0;
    }
}
