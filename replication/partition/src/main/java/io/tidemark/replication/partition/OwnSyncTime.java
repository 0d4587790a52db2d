package io.tidemark.replication.partition;

import io.tidemark.replication.replica.LocalReplica;

/**
 * How long a leader's own disk took to sync the record that writers have waited for longest. A synced follower reports a
 * record only after its sync, so a slow disk looks like silence. If the leader's disk is slow too, removing the follower
 * would gain the writers nothing, and cost a replica. Owned by the shard; ends with the leader epoch.
 */
final class OwnSyncTime {
    /** A record may reach a follower just after a sync has begun there, and so take two where the leader took one. */
    private static final int SYNCS_OF_A_FOLLOWER = 2;

    private final LocalReplica local;
    /** The replicated offset after the last flush. */
    private long flushedOffset;
    /** The last time at which that record was not on this disk. */
    private long unsyncedMs = Long.MIN_VALUE;

    OwnSyncTime(LocalReplica local) {
        this.local = local;
    }

    /** Called after a flush, with the offset that the oldest waiting write requires. */
    void flushed(long requiredOffset, long nowMs) {
        if (local.awaitsDisk() && flushedOffset < requiredOffset)
            unsyncedMs = nowMs;
        flushedOffset = local.replicatedOffset();
    }

    /** Returns from when on a follower that has not reported an offset is silent, for a write that waits since a time. */
    long silenceBeginMs(long requiredOffset, long sinceMs, long nowMs) {
        if (local.replicatedOffset() < requiredOffset)
            unsyncedMs = nowMs;
        return sinceMs + SYNCS_OF_A_FOLLOWER * (Math.max(unsyncedMs, sinceMs) - sinceMs);
    }
}
