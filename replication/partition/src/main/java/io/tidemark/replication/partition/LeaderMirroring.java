package io.tidemark.replication.partition;

import io.tidemark.common.metadata.record.MirrorBounds;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.record.AppendOutcome;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.replica.LocalReplica;
import io.tidemark.replication.space.Room;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The side of a read-only leader that its mirror uses: it appends another cluster's batches as a follower would. All
 * other methods require {@link #isLeading}. Owned by the shard.
 */
public final class LeaderMirroring {
    private final LocalReplica local;
    private final Partition replica;
    private final Leader leader;

    LeaderMirroring(Partition replica, LocalReplica local, Leader leader) {
        this.local = local;
        this.replica = replica;
        this.leader = leader;
    }

    /** Returns whether the leader epoch lasts, and no job holds the log. */
    public boolean isLeading() {
        return leader.equals(replica.role()) && !replica.isLogHeld() && !local.log().isOffline();
    }

    public int leaderEpoch() {
        return leader.leaderEpoch();
    }

    public PartitionLog log() {
        return local.log();
    }

    public MirrorBounds bounds() {
        return Objects.requireNonNull(leader.registration().mirroring()).bounds();
    }

    /** Returns whether the disk has room; copies stop when clients' writes do. */
    public boolean hasRoom() {
        return local.room() == Room.FOR_ALL;
    }

    public boolean isUnderMinIsr() {
        return leader.isUnderMinIsr();
    }

    /** Returns whether each replica that may lead next has fetched in this epoch, and so has no other records. */
    public boolean doReplicasAgree() {
        return !isUnderMinIsr()
                && leader.followers().stream().allMatch(each -> !each.inSync() || each.logEndOffset() >= 0);
    }

    /**
     * Stages whole batches of earlier eras; their buffer must stay valid until the end of the turn.
     *
     * @return why none of them was appended, or null
     */
    public @Nullable String append(ByteBuffer batches) {
        return replica.<@Nullable String>serve(_ -> {
            if (leader.appends().appendCopied(batches) instanceof AppendOutcome.Refused refused)
                return refused.message();
            replica.joinTurn();
            return null;
        }, Errors::message);
    }

    /** Deletes the records below an offset, as far as they are committed. */
    public void deleteBelow(long offset) {
        replica.guarded(() -> leader.mirror().deleteBelow(offset));
    }

    /** Returns whether {@link #lastBatch} would wait for the disk; the batch is then loaded. */
    public boolean isLastBatchLoading() {
        return replica.serve(_ -> log().attempt(local.pendingReader("mirrors", true),
                () -> log().lastBatchHeader() != null) == null, _ -> false);
    }

    /** Returns the header of the batch with the last offset; null if the log has none, or cannot read it. */
    public @Nullable RecordBatch lastBatch() {
        return replica.<@Nullable RecordBatch>serve(_ -> log().lastBatchHeader(), _ -> null);
    }
}
