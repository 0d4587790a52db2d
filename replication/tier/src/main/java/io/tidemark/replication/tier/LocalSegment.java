package io.tidemark.replication.tier;

import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.log.LogRestoration;
import io.tidemark.replication.log.LogRestoration.Expected;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.objectstore.Contents;
import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.producer.ProducerSnapshot;
import io.tidemark.replication.producer.ProducerSnapshots;
import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.BatchScanner.Found;
import io.tidemark.replication.record.Damage;
import io.tidemark.replication.record.DamagedLogException;
import io.tidemark.replication.record.LogRead;
import io.tidemark.replication.record.LogRegion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The part of a closed segment that is not in the store yet: replicas do not begin their segments at the same offsets, so
 * an earlier leader may have uploaded its beginning. Keeps the file open until it is released, so that compaction and
 * retention may go on meanwhile.
 *
 * @param baseOffset the first offset to upload
 * @param aborted the aborted transactions with records in that part
 */
record LocalSegment(long baseOffset, Expected segment, LogRegion region, List<AbortedTransaction> aborted) {
    /** Opens a segment from an offset on; on the shard. Returns null if the log has no batch from there on. */
    static @Nullable LocalSegment open(PartitionLog log, Expected segment, long offset)
            throws DamagedLogException {
        Damage missing = new LogRestoration(log).missingAbortMarkers(offset);
        if (missing != null)
            throw new DamagedLogException(missing);
        List<AbortedTransaction> aborted = log.abortedTransactions(offset, segment.segment().endOffset());
        return switch (log.locate(offset, Integer.MAX_VALUE)) {
            case LogRead.Records(LogRegion region) -> new LocalSegment(offset, segment, region, aborted);
            case LogRead.Damaged(Damage damage) -> throw new DamagedLogException(damage);
            case LogRead.Nothing _ -> null;
            case LogRead.OutOfRange _ -> null;
        };
    }

    long endOffset() {
        return segment.segment().endOffset();
    }

    /** Its size in bytes; 0 if compaction has removed its records, so that the region is of a later segment. */
    int size() {
        return region.endOffset() == endOffset() ? region.bytes() : 0;
    }

    /** Checks each batch, so that no damage gets into the store, and prepares the upload. Blocks. */
    SegmentCopy read(long nowMs) throws IOException {
        SegmentIndex index = scan().build(aborted);
        return new SegmentCopy(baseOffset, endOffset(),
                Contents.of(region.openFile(), region.position(), size()),
                index, index.maxTimestampMs(nowMs), arrivalMs(nowMs), segment.epochs(), producers());
    }

    private long arrivalMs(long nowMs) throws IOException {
        try {
            return Math.min(nowMs, segment.disk().modifiedMs(segment.file()));
        } catch (NoSuchFileException replacedByCompaction) {
            return nowMs;
        }
    }

    private SegmentIndex.Builder scan() throws IOException {
        SegmentIndex.Builder index = new SegmentIndex.Builder();
        ByteBuffer window = ByteBuffer.allocate(Math.min(size(), BatchScanner.WHOLE_WINDOW_BYTES));
        BatchScanner scanner = BatchScanner.ofBatches(region.openFile(), region.position() + size(), window)
                .seek(region.position());
        long next = baseOffset;
        for (Found found = scanner.peek(); found != Found.END; found = scanner.peek()) {
            if (found == Found.BATCH && scanner.position() == region.position())
                next = Math.min(next, scanner.batch().baseOffset()); // DeleteRecords may end within a batch
            String problem = found == Found.DAMAGE ? scanner.damageReason()
                    : segment.problemOf(scanner.batch(), next);
            if (problem != null)
                throw new DamagedLogException(new Damage(segment.file(), scanner.position(), next, problem));
            index.add(scanner.batch());
            next = scanner.batch().nextOffset();
            scanner.advance();
        }
        if (segment.isGapless() && next < endOffset())
            throw new DamagedLogException(new Damage(segment.file(), scanner.position(), next,
                    "the records from here to offset " + endOffset() + " are missing"));
        return index;
    }

    private @Nullable ByteBuffer producers() throws IOException {
        try {
            ByteBuffer snapshot = new ProducerSnapshots(segment.disk(), segment.file().resolveSibling(""))
                    .file(endOffset()).read(ProducerSnapshot.MAX_BYTES);
            return snapshot == null || ProducerSnapshot.isEmpty(snapshot) ? null : snapshot;
        } catch (CorruptStateFileException unusable) {
            return null;
        }
    }

    void release() {
        region.release();
    }
}
