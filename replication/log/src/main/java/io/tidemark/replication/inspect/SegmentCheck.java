package io.tidemark.replication.inspect;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.replication.inspect.PartitionFiles.OffsetFile;
import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.BatchScanner.Found;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads one segment in order, together with all of its indexes. Owned by one thread; blocks. */
final class SegmentCheck {
    /** The maximal number of times that a tail which grows during the check is read further. */
    private static final int MAX_FOLLOWED = 3;

    private final PartitionFiles partition;
    private final OffsetFile segment;
    private final PartitionCheck.Progress progress;
    private final boolean mayMove;
    private final List<IndexComparison> indexes = new ArrayList<>();
    private boolean unfinished;

    /** @param isLast whether it is the log's last segment, which may grow during the check */
    SegmentCheck(PartitionFiles partition, OffsetFile segment, boolean isLast,
            PartitionCheck.Progress progress) {
        this.partition = partition;
        this.segment = segment;
        this.progress = progress;
        this.mayMove = isLast && !partition.checkpointed().stoppedCleanly();
    }

    void run(ByteBuffer window) throws IOException {
        Disk disk = partition.disk();
        long size = disk.size(segment.path());
        if (size > Integer.MAX_VALUE) {
            progress.findings.damage(Finding.of(segment.path(),
                    "it has " + size + " bytes, more than the 2^31 - 1 that a segment may"));
            return;
        }
        if (segment.offset() < progress.nextOffset) {
            progress.findings.damage(new Finding(segment.path(), 0, segment.offset(),
                    "it begins below offset " + progress.nextOffset + ", with which the one before it ends"));
        }
        try {
            openIndexes();
            if (size == 0) {
                end(0);
                return;
            }
            try (DiskFile file = disk.open(segment.path(), Disk.Mode.READ)) {
                end(scanUnlessTruncated(file, (int) size, window));
            }
        } finally {
            for (IndexComparison index : indexes) index.close();
        }
    }

    // ---- the batches

    private int scanUnlessTruncated(DiskFile file, int size, ByteBuffer window) throws IOException {
        try {
            return scan(file, size, window);
        } catch (IOException e) {
            if (!mayMove || file.size() >= size)
                throw e;
            progress.findings.note(Finding.of(segment.path(), "was truncated during the check"));
            unfinished = true;
            return (int) file.size();
        }
    }

    private int scan(DiskFile file, int size, ByteBuffer window) throws IOException {
        int limit = size;
        BatchScanner scanner = BatchScanner.ofBatches(file, limit, window);
        for (int followed = 0;;) {
            Found found = scanner.peek();
            if (found == Found.END)
                return limit;
            if (found == Found.BATCH) {
                take(scanner);
                continue;
            }
            long grown = file.size();
            if (mayMove && grown > limit && grown <= Integer.MAX_VALUE && followed++ < MAX_FOLLOWED) {
                limit = (int) grown;
                scanner = BatchScanner.ofBatches(file, limit, window).seek(scanner.position());
            } else if (!skipDamage(scanner, limit)) {
                return limit;
            }
        }
    }

    private void take(BatchScanner scanner) throws IOException {
        RecordBatch batch = scanner.batch();
        int position = scanner.position();
        String disorder = disorder(batch);
        if (!disorder.isEmpty())
            progress.findings.damage(new Finding(segment.path(), position, batch.baseOffset(), disorder));
        progress.epochs.compare(batch);
        for (IndexComparison index : indexes) index.batch(batch, position);
        progress.add(batch);
        scanner.advance();
    }

    /**
     * Returns what is wrong with the offsets or the epoch of a batch, which its checksum does not cover; usually
     * nothing.
     */
    private String disorder(RecordBatch batch) throws IOException {
        long base = batch.baseOffset();
        long expected = Math.max(progress.nextOffset, segment.offset());
        if (base < expected)
            return "its base offset " + base + " is less than " + expected;
        if (batch.lastOffset() - segment.offset() > Integer.MAX_VALUE)
            return "its last offset " + batch.lastOffset() + " is too far from its segment's base offset";
        if (batch.recordCount() < 0 || batch.recordCount() > batch.lastOffsetDelta() + 1L)
            return "it has " + batch.recordCount() + " records for " + (batch.lastOffsetDelta() + 1L)
                    + " offsets";
        boolean mustFollow = progress.hasBegun && !progress.hasSkippedDamage;
        if (mustFollow && base > progress.nextOffset && !partition.mayHaveGaps())
            return "offsets " + progress.nextOffset + " to " + (base - 1) + " before it are missing";
        return progress.epochs.disorder(batch);
    }

    /** Skips damage; returns whether there is an intact batch after it. */
    private boolean skipDamage(BatchScanner scanner, int limit) throws IOException {
        int from = scanner.position();
        long offset = Math.max(progress.nextOffset, segment.offset());
        Finding finding = new Finding(segment.path(), from, offset, scanner.damageReason());
        boolean canContinue = scanner.skipDamage(offset, segment.offset() + Integer.MAX_VALUE);
        int to = canContinue ? scanner.position() : limit;
        Long flushed = partition.checkpointed().recoveryPoint();
        unfinished = !canContinue && mayMove && offset >= (flushed == null ? 0 : flushed);
        if (unfinished) {
            progress.findings.note(new Finding(segment.path(), from, offset,
                    "tail being written, or torn by a "
                            + "crash: its last " + (limit - from) + " bytes are not a complete batch ("
                            + scanner.damageReason() + ")"));
        } else {
            progress.findings.damage(finding);
        }
        for (IndexComparison index : indexes) index.damaged(from, to);
        progress.hasSkippedDamage = true;
        return canContinue;
    }

    // ---- the indexes

    private void openIndexes() throws IOException {
        open(LogFileKind.OFFSET_INDEX);
        open(LogFileKind.TIME_INDEX);
        open(LogFileKind.TRANSACTION_INDEX);
        for (IndexComparison index : indexes) index.begin();
    }

    private void open(LogFileKind kind) throws IOException {
        Path path = partition.beside(segment, kind);
        try {
            IndexScan scan = IndexScan.open(partition.disk(), path, kind, segment.offset());
            indexes.add(switch (kind) {
                case OFFSET_INDEX -> new OffsetIndexComparison(path, scan, progress.findings);
                case TIME_INDEX -> new TimeIndexComparison(path, scan, progress.findings);
                case TRANSACTION_INDEX -> new TransactionIndexComparison(path, scan, progress.findings);
                case LOG, SNAPSHOT -> throw new IllegalArgumentException(kind + " is not an index");
            });
        } catch (NoSuchFileException isRecreatedWhenItIsNeeded) {
            return;
        }
    }

    private void end(int position) throws IOException {
        for (IndexComparison index : indexes) index.end(position, mayMove || unfinished);
        progress.bytes += position;
    }
}
