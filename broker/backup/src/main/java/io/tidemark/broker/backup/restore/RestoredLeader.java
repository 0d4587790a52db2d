package io.tidemark.broker.backup.restore;

import io.tidemark.broker.backup.job.BackupJob;
import io.tidemark.broker.backup.job.LeaderReports;
import io.tidemark.broker.backup.job.LedPartition;
import io.tidemark.broker.backup.job.TransientFailure;
import io.tidemark.broker.replica.LocalLeader;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.partition.LeaderMirroring;
import io.tidemark.replication.partition.Partition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/** A read-only partition that this broker leads, and that a restore fills. Used by the thread of its job. */
final class RestoredLeader implements RestoredLog {
    /** So many appends may wait for the followers. */
    private static final int MAX_UNREPLICATED = 16;

    private final LocalLeader leader;
    private final SpaceGuard space;
    private final BackupJob job;
    private final Deque<Long> unreplicatedEnds = new ArrayDeque<>();
    private long nextOffset;

    RestoredLeader(LocalLeader leader, SpaceGuard space, BackupJob job) throws IOException {
        this.leader = leader;
        this.space = space;
        this.job = job;
        nextOffset = job.onLeader(leader, "the leader",
                partition -> Optional.of(copyOf(partition).log().nextOffset()));
    }

    @Override
    public TopicPartition partition() {
        return leader.id().topicPartition();
    }

    @Override
    public long nextOffset() {
        return nextOffset;
    }

    @Override
    public LogTail tail() throws IOException {
        return job.onLeader(leader, "the leader", partition -> {
            PartitionLog log = copyOf(partition).log();
            List<UnendedTransaction> open = new ArrayList<>();
            log.forEachProducer(each -> {
                if (each.hasOpenTransaction())
                    open.add(new UnendedTransaction(each.producerId(), each.producerEpoch(),
                            each.transactionFirstOffset()));
            });
            return Optional.of(new LogTail(log.epochOfLastRecord(), open));
        });
    }

    @Override
    public void append(ByteBuffer batches) throws IOException {
        space.admit(batches.remaining());
        long replicated = unreplicatedEnds.size() < MAX_UNREPLICATED ? 0 : unreplicatedEnds.remove();
        long expected = nextOffset;
        nextOffset = job.onLeader(leader, "the disk or the followers", partition -> {
            LeaderMirroring copy = copyOf(partition);
            if (copy.log().nextOffset() != expected)
                throw new TransientFailure("The log of " + partition() + " has changed.");
            if (!copy.hasRoom())
                throw failure("its disk is full");
            if (copy.log().highWatermark() < replicated)
                return Optional.empty();
            String refusal = copy.append(batches);
            if (refusal != null && copy.isLeading())
                throw failure(refusal);
            return refusal == null ? Optional.of(copy.log().nextOffset()) : Optional.empty();
        });
        unreplicatedEnds.add(nextOffset);
    }

    /** Returns once the log has this range, and all its records are committed. */
    LedPartition awaitReplicas(long startOffset, long endOffset) throws IOException {
        if (nextOffset != endOffset)
            throw failure("it ends at offset " + nextOffset + " instead of " + endOffset);
        return job.onLeader(leader, "the followers", partition -> {
            LeaderMirroring copy = copyOf(partition);
            if (copy.log().highWatermark() < endOffset)
                return Optional.empty();
            copy.deleteBelow(startOffset);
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
        return new IOException("Failed to restore " + partition() + ": " + reason + ".");
    }
}
