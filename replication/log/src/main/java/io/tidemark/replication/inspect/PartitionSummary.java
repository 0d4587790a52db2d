package io.tidemark.replication.inspect;

import io.tidemark.common.id.OffsetAndEpoch;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.system.IoReason;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.inspect.PartitionFiles.OffsetFile;
import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.BatchScanner.Found;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * The beginning and the end of a partition's log, from its checkpoints, the headers of its last segment and its time
 * indexes: everything that is known without reading the whole log.
 *
 * @param partition the directory's name
 * @param topicId the topic's id, if known
 * @param logStartOffset the first offset that readers may see
 * @param logEndOffset the offset after the last whole batch
 * @param recoveryPoint the offset below which everything is flushed, if known
 * @param highWatermark the last checkpointed high watermark, if any
 * @param segments the number of segments
 * @param bytes the size of the segments
 * @param earliestTimestampMs the first batch's base timestamp; null if there is none
 * @param latestTimestampMs the greatest timestamp; null if there is none
 * @param epochs the leader epochs with their start offsets
 * @param stoppedCleanly whether the last node that used the directory shut down cleanly
 * @param damage the damage found
 * @param notes other findings, such as a tail that is being written
 */
public record PartitionSummary(String partition, @Nullable Uuid topicId, long logStartOffset,
        long logEndOffset, @Nullable Long recoveryPoint, @Nullable Long highWatermark, int segments,
        long bytes,
        @Nullable Long earliestTimestampMs, @Nullable Long latestTimestampMs, List<OffsetAndEpoch> epochs,
        boolean stoppedCleanly, List<Finding> damage, List<Finding> notes) {
    /** Reads the summary of a partition; throws if a file cannot be read at all. Blocks. */
    public static PartitionSummary of(PartitionFiles partition) throws IOException {
        return new SummaryReader(partition).run();
    }

    /** One read of a partition. */
    private static final class SummaryReader {
        private static final int WINDOW_BYTES = 64 << 10;

        private final PartitionFiles partition;
        private final Disk disk;
        private final ByteBuffer window = ByteBuffer.allocateDirect(WINDOW_BYTES);
        private final Findings findings = new Findings();
        private long earliest = RecordBatch.NO_TIMESTAMP;
        private long latest = RecordBatch.NO_TIMESTAMP;
        private long bytes;
        private long end;

        SummaryReader(PartitionFiles partition) {
            this.partition = partition;
            this.disk = partition.disk();
        }

        PartitionSummary run() throws IOException {
            List<OffsetFile> segments = new ArrayList<>(partition.files(LogFileKind.LOG));
            segments.removeIf(segment -> !measure(segment));
            if (!segments.isEmpty()) {
                readFirst(segments.getFirst());
                for (OffsetFile segment : segments.subList(0, segments.size() - 1)) readTimeIndex(segment);
                readLast(segments.getLast());
            }
            Long start = partition.checkpointed().logStartOffset();
            long first = segments.isEmpty() ? 0 : segments.getFirst().offset();
            return new PartitionSummary(partition.name(), topicId(),
                    Math.max(first, start == null ? 0 : start), end, partition.checkpointed().recoveryPoint(),
                    partition.checkpointed().highWatermark(), segments.size(), bytes, known(earliest),
                    known(latest),
                    epochs(), partition.checkpointed().stoppedCleanly(), findings.damage(), findings.notes());
        }

        private boolean measure(OffsetFile segment) {
            try {
                bytes += disk.size(segment.path());
                return true;
            } catch (IOException e) {
                findings.note(Finding.of(segment.path(), IoReason.of(e)));
                return false;
            }
        }

        private void readFirst(OffsetFile segment) throws IOException {
            long size = disk.size(segment.path());
            if (size == 0)
                return;
            try (DiskFile file = disk.open(segment.path(), Disk.Mode.READ)) {
                BatchScanner scanner = BatchScanner.ofHeaders(file, bounded(size), window);
                if (scanner.peek() != Found.BATCH)
                    return;
                RecordBatch first = scanner.batch();
                boolean isCleaned = first.deleteHorizonMs() != RecordBatch.NO_TIMESTAMP;
                earliest = isCleaned ? first.maxTimestamp() : first.baseTimestamp();
            }
        }

        private void readTimeIndex(OffsetFile segment) throws IOException {
            try (IndexScan scan = IndexScan.open(disk, partition.beside(segment, LogFileKind.TIME_INDEX),
                    LogFileKind.TIME_INDEX, segment.offset())) {
                while (scan.next()) latest = Math.max(latest, scan.timestampMs());
            } catch (NoSuchFileException e) {
                findings.note(
                        Finding.of(segment.path(), "has no time index; its timestamps are ignored"));
            }
        }

        private void readLast(OffsetFile segment) throws IOException {
            end = segment.offset();
            long size = disk.size(segment.path());
            if (size == 0)
                return;
            try (DiskFile file = disk.open(segment.path(), Disk.Mode.READ)) {
                BatchScanner scanner = BatchScanner.ofHeaders(file, bounded(size), window);
                while (scanner.peek() == Found.BATCH) {
                    latest = Math.max(latest, scanner.batch().maxOrBaseTimestamp());
                    end = scanner.batch().nextOffset();
                    scanner.advance();
                }
                if (scanner.peek() == Found.DAMAGE)
                    report(segment, scanner);
            }
        }

        private void report(OffsetFile segment, BatchScanner scanner) {
            boolean mayMove = !partition.checkpointed().stoppedCleanly();
            Finding finding = new Finding(segment.path(), scanner.position(), end,
                    (mayMove ? "tail being written, or torn by a crash: " : "") + scanner.damageReason());
            if (mayMove)
                findings.note(finding);
            else
                findings.damage(finding);
        }

        private static int bounded(long size) {
            return (int) Math.min(size, Integer.MAX_VALUE);
        }

        private static @Nullable Long known(long timestampMs) {
            return timestampMs == RecordBatch.NO_TIMESTAMP ? null : (Long) timestampMs;
        }

        private List<OffsetAndEpoch> epochs() throws IOException {
            try {
                return partition.view().leaderEpochs();
            } catch (CorruptStateFileException e) {
                findings.damage(Finding.of(e));
                return List.of();
            }
        }

        private @Nullable Uuid topicId() throws IOException {
            try {
                return partition.view().topicId();
            } catch (CorruptStateFileException e) {
                findings.damage(Finding.of(e));
                return null;
            }
        }
    }
}
