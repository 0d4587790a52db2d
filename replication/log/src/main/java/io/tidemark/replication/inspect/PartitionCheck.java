package io.tidemark.replication.inspect;

import io.tidemark.common.id.OffsetAndEpoch;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.inspect.PartitionFiles.OffsetFile;
import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;

/**
 * Checks a whole partition for damage: every batch's checksum, the order and density of offsets, leader epochs, every
 * entry of every index against the batches, and the files with a checksum or an order of their own. Owned by one
 * thread; blocks.
 */
public final class PartitionCheck {
    /**
     * The result of a check.
     *
     * @param partition the directory's name
     * @param segments the number of segments read
     * @param batches the number of intact batches
     * @param records the number of records in these batches
     * @param bytes the number of bytes of segments read
     * @param damage the damage, at most a thousand findings
     * @param damageCount the total number of damages
     * @param notes other findings, such as a tail that is being written
     */
    public record Result(String partition, int segments, long batches, long records, long bytes,
            List<Finding> damage, long damageCount, List<Finding> notes) {}

    private final PartitionFiles partition;
    private final ByteBuffer window;
    private final Findings findings = new Findings();

    /** @param window a buffer of at least the size of {@link #newWindow}'s; only used by {@link #run} */
    public PartitionCheck(PartitionFiles partition, ByteBuffer window) {
        this.partition = partition;
        this.window = window;
    }

    /** Allocates a buffer, which several checks may use one after the other. */
    public static ByteBuffer newWindow() {
        return ByteBuffer.allocateDirect(BatchScanner.WHOLE_WINDOW_BYTES);
    }

    /** Reads everything; throws if a file cannot be read at all. */
    public Result run() throws IOException {
        List<OffsetFile> segments = partition.files(LogFileKind.LOG);
        Progress progress = new Progress(findings, epochs());
        int read = 0;
        for (int i = 0; i < segments.size(); i++) {
            try {
                new SegmentCheck(partition, segments.get(i), i == segments.size() - 1, progress).run(window);
                read++;
            } catch (NoSuchFileException e) {
                if (!isDeleted(segments.get(i)))
                    throw e;
                findings.note(Finding.of(segments.get(i).path(), "was deleted during the check"));
            }
        }
        checkTransactionIndexes();
        checkSnapshots();
        checkTopicId();
        return new Result(partition.name(), read, progress.batches, progress.records, progress.bytes,
                findings.damage(), findings.damageCount(), findings.notes());
    }

    private boolean isDeleted(OffsetFile segment) throws IOException {
        return !partition.disk().exists(segment.path());
    }

    private EpochComparison epochs() throws IOException {
        Long flushed = partition.checkpointed().recoveryPoint();
        long trustedBelow = partition.checkpointed().stoppedCleanly() ? Long.MAX_VALUE
                : flushed == null ? 0 : flushed;
        List<OffsetAndEpoch> noted = List.of();
        try {
            noted = partition.view().leaderEpochs();
        } catch (CorruptStateFileException e) {
            findings.damage(Finding.of(e));
        }
        Long start = partition.checkpointed().logStartOffset();
        return new EpochComparison(partition.view().leaderEpochsFile(), noted, start == null ? 0 : start,
                trustedBelow, findings);
    }

    private void checkTransactionIndexes() throws IOException {
        for (OffsetFile index : partition.files(LogFileKind.TRANSACTION_INDEX)) {
            try {
                partition.view().checkTransactionIndex(index.offset());
            } catch (CorruptStateFileException e) {
                findings.damage(Finding.of(e));
            }
        }
    }

    private void checkSnapshots() throws IOException {
        for (OffsetFile snapshot : partition.files(LogFileKind.SNAPSHOT)) {
            try {
                partition.view().producers(snapshot.offset(), _ -> {});
            } catch (CorruptStateFileException e) {
                if (!isDeleted(snapshot))
                    findings.damage(Finding.of(e));
            }
        }
    }

    private void checkTopicId() throws IOException {
        try {
            partition.view().topicId();
        } catch (CorruptStateFileException e) {
            findings.damage(Finding.of(e));
        }
    }

    /** The state of a check that is passed from segment to segment. */
    static final class Progress {
        final Findings findings;
        final EpochComparison epochs;
        long batches;
        long records;
        long bytes;

        /** The offset after the last intact batch. */
        long nextOffset;

        /** Whether there has been an intact batch. */
        boolean hasBegun;

        /** Whether offsets may be missing because damage was skipped. */
        boolean hasSkippedDamage;

        Progress(Findings findings, EpochComparison epochs) {
            this.findings = findings;
            this.epochs = epochs;
        }

        void add(RecordBatch batch) {
            batches++;
            records += Math.max(0, batch.recordCount());
            nextOffset = Math.max(nextOffset, batch.nextOffset());
            hasBegun = true;
            hasSkippedDamage = false;
        }
    }
}
