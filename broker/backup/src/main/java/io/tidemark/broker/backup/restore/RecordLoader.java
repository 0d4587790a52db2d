package io.tidemark.broker.backup.restore;

import io.tidemark.broker.backup.job.BackupJob;
import io.tidemark.broker.backup.job.LeaderAccess;
import io.tidemark.broker.backup.job.LeaderReports;
import io.tidemark.broker.backup.job.LedPartition;
import io.tidemark.broker.backup.job.TransientFailure;
import io.tidemark.broker.backup.store.BlockKind;
import io.tidemark.broker.backup.store.BlockReader;
import io.tidemark.broker.backup.store.LogExtent;
import io.tidemark.broker.backup.store.SavedRange;
import io.tidemark.broker.backup.store.TransferWindow;
import io.tidemark.replication.partition.LeaderMirroring;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.record.FollowerChecks;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Appends a saved log to a read-only partition, from where that ends, with the offsets and epochs of its batches. Used
 * by the thread of its job.
 */
final class RecordLoader {
    /** What one task of the shard appends, unless a batch is larger. */
    private static final int APPEND_BYTES = 1 << 20;

    /** So many appends may wait for the followers. */
    private static final int MAX_UNREPLICATED = 16;

    private final LeaderAccess leader;
    private final SavedRange range;
    private final BackupJob job;
    private final Deque<Long> unreplicatedEnds = new ArrayDeque<>();
    private long nextOffset;

    RecordLoader(LeaderAccess leader, SavedRange range, BackupJob job) {
        this.leader = leader;
        this.range = range;
        this.job = job;
    }

    /** Starts the downloads of the missing extents; the window appends them in order. */
    void load(List<LogExtent> extents, BlockReader blocks, TransferWindow downloads) throws IOException {
        nextOffset = leader.run(job, "the leader",
                partition -> Optional.of(copyOf(partition).log().nextOffset()));
        for (LogExtent listed : extents) {
            for (LogExtent each : listed.getEndOffset() <= nextOffset ? List.of(listed)
                    : blocks.expand(listed)) {
                if (each.getEndOffset() <= nextOffset)
                    job.advance(each.getBytes());
                else
                    downloads.add(each.getBlock().getLength(),
                            () -> blocks.read(BlockKind.BATCHES, each.getBlock()),
                            batches -> appendAll(each, batches));
            }
        }
    }

    private void appendAll(LogExtent extent, ByteBuffer batches) throws IOException {
        if (extent.getBaseOffset() > nextOffset)
            throw failure("the point lacks its offsets from " + nextOffset + " on");
        RecordBatch batch = new RecordBatch();
        int end = FollowerChecks.wholeBatches(batches, batch);
        int from = 0;
        for (int at = 0; at < end;) {
            at += batch.wrap(batches, at).sizeInBytes();
            if (batch.nextOffset() <= nextOffset) {
                from = at;
            } else if (at - from >= APPEND_BYTES || at == end) {
                append(batches.slice(from, at - from));
                from = at;
            }
        }
        job.advance(extent.getBytes());
    }

    private void append(ByteBuffer batches) throws IOException {
        long replicated = unreplicatedEnds.size() < MAX_UNREPLICATED ? 0 : unreplicatedEnds.remove();
        long expected = nextOffset;
        nextOffset = leader.run(job, "the disk or the followers", partition -> {
            LeaderMirroring copy = copyOf(partition);
            if (copy.log().nextOffset() != expected)
                throw new TransientFailure("The log of " + leader.id().topicPartition() + " has changed.");
            if (!copy.hasRoom())
                throw failure("its disk is full");
            if (copy.log().highWatermark() < replicated || partition.isDiskBlocked())
                return Optional.empty();
            String refusal = copy.append(batches);
            if (refusal != null && copy.isLeading())
                throw failure(refusal);
            return refusal == null ? Optional.of(copy.log().nextOffset()) : Optional.empty();
        });
        unreplicatedEnds.add(nextOffset);
    }

    /** Returns once all records are committed. */
    LedPartition awaitReplicas() throws IOException {
        if (nextOffset != range.endOffset())
            throw failure("it ends at offset " + nextOffset + " instead of " + range.endOffset());
        return leader.run(job, "the followers", partition -> {
            LeaderMirroring copy = copyOf(partition);
            if (copy.log().highWatermark() < range.endOffset())
                return Optional.empty();
            copy.deleteBelow(range.startOffset());
            return Optional.of(LeaderReports.of(leader.id(), leader.leaderEpoch()));
        });
    }

    private LeaderMirroring copyOf(Partition partition) throws TransientFailure {
        LeaderMirroring copy = partition.mirroring();
        if (copy == null)
            throw new TransientFailure(
                    "Another run has finished the restore of " + leader.id().topic() + ".");
        return copy;
    }

    private IOException failure(String reason) {
        return new IOException("Failed to restore " + leader.id().topicPartition() + ": " + reason + ".");
    }
}
