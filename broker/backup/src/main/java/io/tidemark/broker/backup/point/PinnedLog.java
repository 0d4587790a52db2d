package io.tidemark.broker.backup.point;

import io.tidemark.broker.backup.job.BackupJob;
import io.tidemark.broker.backup.job.TransientFailure;
import io.tidemark.broker.replica.LocalLeader;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.replication.checkpoint.EpochEndOffset;
import io.tidemark.replication.cold.ColdReader;
import io.tidemark.replication.fetch.LeaderReader;
import io.tidemark.replication.fetch.LeaderReader.Deleted;
import io.tidemark.replication.fetch.LeaderReader.Found;
import io.tidemark.replication.fetch.LeaderReader.Pending;
import io.tidemark.replication.fetch.LeaderReader.Refused;
import io.tidemark.replication.log.LogPin;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.pages.ReadPriority;
import io.tidemark.replication.partition.LeaderTiering;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.record.LogRead;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.request.FoundEpochEnd;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.replication.tier.RemoteLog;
import io.tidemark.replication.tier.TierStatus;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;

/** A log that this broker leads, with the pin that keeps it as it was at its mark. Safe on any thread. */
record PinnedLog(CopiedLog.LogMark mark, LogPin pin) {
    private static final int READ_BYTES = 1 << 20;

    /** All reads of a backup together get the turns of one consumer at a disk. */
    private static final ColdReader LOCAL_READER = new ColdReader("backup", ReadPriority.BACKFILL, () -> {});

    /** Returns the state of a leader's log, unless it is not known yet. On its shard. */
    static Optional<CopiedLog.LogMark> markOf(Partition partition) {
        PartitionRegistration registration = partition.registration();
        LeaderTiering tiering = partition.tiering();
        if (registration == null || tiering == null || !BackupJob.isLogUsable(partition)
                || !partition.isHighWatermarkKnown() || tiering.logStartOffset() < 0)
            return Optional.empty();
        TierStatus tier = tiering.status();
        RemoteLog remote = tier == null ? null : tier.remote();
        PartitionLog log = partition.log();
        return Optional.of(new CopiedLog.LogMark(partition.id(), registration.leaderEpoch(),
                Math.min(tiering.logStartOffset(), log.highWatermark()), log.highWatermark(),
                log.sizeInBytes() + (remote == null ? 0 : remote.sizeInBytes())));
    }

    /** Marks and pins a leader's log in one task. On its shard. */
    static Optional<PinnedLog> of(Partition partition, LogPin pin) {
        Optional<CopiedLog.LogMark> mark = markOf(partition);
        if (mark.isPresent())
            pin.attachTo(partition.log());
        return mark.map(each -> new PinnedLog(each, pin));
    }

    CopiedLog open(BrokerContext broker, BackupJob job) {
        LocalLeader leader = new LocalLeader(broker.replicas(), mark.id(), mark.leaderEpoch());
        return new CopiedLog() {
            @Override
            public LogMark mark() {
                return mark;
            }

            @Override
            public boolean continues(int epoch, long endOffset) throws IOException {
                EpochEndOffset end = job.onLeader(leader, "the leader",
                        partition -> Optional.of(partition.findEpochEnd(mark.leaderEpoch(), epoch))
                                .filter(found -> found.error() == Errors.NONE).map(FoundEpochEnd::end));
                return end.leaderEpoch() == epoch && end.endOffset() >= endOffset;
            }

            @Override
            public ByteBuffer read(long offset) throws IOException {
                LogRead read = job.onLeader(leader, "the disk, the remote storage or the repair",
                        partition -> locate(partition, offset), PinnedLog::release);
                try {
                    return read instanceof LogRead.Records(LogRegion region) ? region.copy() : emptyBatch();
                } finally {
                    release(read);
                }
            }
        };
    }

    /** Returns records, or that compaction has left none up to the end. */
    private Optional<LogRead> locate(Partition partition, long offset) throws IOException {
        PartitionLog log = partition.log();
        if (!pin.protects(log))
            throw new TransientFailure(
                    "The log of " + mark.id().topicPartition() + " was moved, or not copied in time.");
        LogRead read = log.attempt(LOCAL_READER, () -> pin.read(log, offset, mark.endOffset(), READ_BYTES));
        return read instanceof LogRead.OutOfRange || read instanceof LogRead.Damaged
                ? fetch(partition, offset) : Optional.ofNullable(read);
    }

    /** Reads as a consumer, which reaches remote storage and starts the repair of damage. */
    private Optional<LogRead> fetch(Partition partition, long offset) throws IOException {
        return switch (new LeaderReader(partition, mark.leaderEpoch()).read(offset, READ_BYTES)) {
            case Found found -> Optional.of(new LogRead.Records(found.region()));
            case Pending _ -> Optional.empty();
            case Deleted _ -> throw failure(offset, Errors.OFFSET_OUT_OF_RANGE);
            case Refused(Errors error) -> throw failure(offset, error);
        };
    }

    private TransientFailure failure(long offset, Errors error) {
        return new TransientFailure(
                "Failed to read " + mark.id().topicPartition() + " at offset " + offset + ": " + error + ".");
    }

    /** Kafka may have compacted the last batch of an adopted log away; a restored log must still end at that offset. */
    private ByteBuffer emptyBatch() {
        return RecordBatch.withoutRecords(mark.endOffset() - 1, mark.endOffset() - 1,
                PartitionFetch.NO_EPOCH);
    }

    private static void release(LogRead read) {
        if (read instanceof LogRead.Records(LogRegion region))
            region.release();
    }
}
