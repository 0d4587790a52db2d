package io.tidemark.replication.directory;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.checkpoint.LeaderEpochs;
import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads all batch headers of one of Kafka's logs, and finds those that Kafka serves but a node would take for damage.
 * Bytes that are no batch at all are damage only in a segment that Kafka has closed and flushed. Elsewhere they are a
 * write in progress, or one that a recovery will cut off. Only reads; blocks; not thread-safe.
 */
final class KafkaLogScan {
    /** The smallest length of a message in the formats 0 and 1. */
    private static final int MIN_OLD_LENGTH = 14;
    private static final String RESTORED = ", as after a restore from segment files: delete the records up to there and"
            + " wait until Kafka has removed their segments, or copy them to a new topic.";

    /** The base offsets of the first and the last batch of a leader epoch. */
    private record EpochRun(int epoch, long firstOffset, long lastOffset) {}

    private final Disk disk;
    private final Path log;
    private final long recoveryPoint;
    private final ByteBuffer window;
    private final List<EpochRun> runs = new ArrayList<>();
    private long next;
    private boolean isCompacted;

    KafkaLogScan(Disk disk, Path log, long recoveryPoint, ByteBuffer window) {
        this.disk = disk;
        this.log = log;
        this.recoveryPoint = recoveryPoint;
        this.window = window;
    }

    /** Whether the scan has found traces of a cleaner. Offsets that are only missing between segments are none. */
    boolean isCompacted() {
        return isCompacted;
    }

    /**
     * Returns the first problem as a sentence with its remedy, or null.
     *
     * @param onSegment gets the size of each segment that has been read
     */
    @Nullable
    String findProblem(LongConsumer onSegment) throws IOException, CorruptStateFileException {
        NavigableMap<Long, Path> segments = KafkaLogs.segments(disk, log);
        for (var segment : segments.entrySet()) {
            try (DiskFile file = disk.open(segment.getValue(), Disk.Mode.READ)) {
                isCompacted |= file.size() == 0 && segment.getKey() < segments.lastKey();
                String problem = scan(segment.getKey(), segments.higherKey(segment.getKey()), file);
                if (problem != null)
                    return log + problem;
                onSegment.accept(file.size());
            } catch (NoSuchFileException deletedByKafka) {
                // Its records are gone, or in a segment that the cleaner has just written.
            }
        }
        // Read last, since a running Kafka writes it before the first batch of an epoch.
        LeaderEpochs epochs = LeaderEpochs.read(disk, log);
        return runs.stream().filter(run -> !isListed(run, epochs)).findFirst()
                .map(run -> log + " has batches of leader epoch " + run.epoch() + " up to offset "
                        + run.lastOffset() + " that contradict its " + LeaderEpochs.FILE_NAME + RESTORED)
                .orElse(null);
    }

    /** @param endOffset the base offset of the next segment; null for the last one */
    private @Nullable String scan(long baseOffset, @Nullable Long endOffset, DiskFile file)
            throws IOException {
        if (baseOffset < next)
            return " has segments that overlap at offset " + baseOffset + RESTORED;
        next = baseOffset;
        int size = Math.toIntExact(file.size());
        BatchScanner scanner = BatchScanner.ofHeaders(file, size, window);
        for (; scanner.peek() == BatchScanner.Found.BATCH; scanner.advance()) {
            RecordBatch batch = scanner.batch();
            if (batch.baseOffset() < next || batch.hasInvalidLeaderEpoch() || !addEpoch(batch))
                return " has offsets or leader epochs that go back at offset " + batch.baseOffset()
                        + RESTORED;
            isCompacted |= batch.baseOffset() > next || batch.recordCount() <= batch.lastOffsetDelta();
            next = batch.nextOffset();
        }
        if (isOldFormat(file, scanner.position(), size))
            return " has records in a format from before Kafka 0.11 at offset " + next
                    + ": delete them, or copy them to a new topic.";
        if (scanner.position() < size && endOffset != null && next < endOffset && endOffset <= recoveryPoint)
            return " is damaged from offset " + next + " to " + (endOffset - 1)
                    + ": let Kafka copy this replica again from an intact one, delete the records below offset "
                    + endOffset
                    + " and wait until Kafka has removed their segments, or copy the rest to a new topic.";
        return null;
    }

    /** Returns false if the epoch is less than an earlier one. */
    private boolean addEpoch(RecordBatch batch) {
        int epoch = batch.leaderEpoch();
        if (epoch < 0)
            return true;
        if (!runs.isEmpty() && epoch < runs.getLast().epoch())
            return false;
        boolean isSame = !runs.isEmpty() && epoch == runs.getLast().epoch();
        runs.add(new EpochRun(epoch, isSame ? runs.removeLast().firstOffset() : batch.baseOffset(),
                batch.baseOffset()));
        return true;
    }

    /** The file has no entries below the log start offset; there the epochs must only not be later ones. */
    private static boolean isListed(EpochRun run, LeaderEpochs epochs) {
        if (epochs.size() == 0)
            return true;
        long start = epochs.entry(0).offset();
        if (run.lastOffset() < start)
            return run.epoch() <= epochs.entry(0).leaderEpoch();
        return epochs.epochFor(Math.max(start, run.firstOffset())) == run.epoch()
                && epochs.epochFor(run.lastOffset()) == run.epoch();
    }

    private boolean isOldFormat(DiskFile file, int position, int size) throws IOException {
        if (file.read(window.clear().limit(RecordBatch.MAGIC_AT + 1), position) <= RecordBatch.MAGIC_AT)
            return false;
        int length = window.getInt(RecordBatch.LENGTH_AT);
        byte magic = window.get(RecordBatch.MAGIC_AT);
        return magic >= 0 && magic < RecordBatch.MAGIC && length >= MIN_OLD_LENGTH
                && length <= size - position - RecordBatch.LENGTH_PREFIX_BYTES;
    }
}
