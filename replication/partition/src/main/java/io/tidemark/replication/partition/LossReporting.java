package io.tidemark.replication.partition;

import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.directory.RecordLosses;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.replica.LocalReplica;

/** Passes to the node's {@link RecordLosses} the events that show whether a partition has lost records. Called on the shard. */
final class LossReporting {
    private LossReporting() {}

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
     * their high watermarks without a loss: compacted ones, since the leader's epoch begins at the first offset of a
     * gap; and those of mirrors, which discard what their source lacks.
     */
    static void onTruncation(LocalReplica local, PartitionRegistration registration, long offset) {
        PartitionLog log = local.log();
        boolean isCompacted = log.config().compaction().isOn() || log.cleanedUpTo() > 0;
        long first = Math.max(offset, log.logStartOffset());
        if (first < log.highWatermark() && !isCompacted && registration.mirroring() == null)
            local.directory().losses().addTruncated(local.id(), first, log.highWatermark());
    }
}
