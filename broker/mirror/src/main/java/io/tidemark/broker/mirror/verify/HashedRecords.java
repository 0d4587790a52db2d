package io.tidemark.broker.mirror.verify;

import io.tidemark.broker.mirror.verify.ComparedLog.DeletedBelow;
import io.tidemark.broker.mirror.verify.ComparedLog.EmptyBelow;
import io.tidemark.broker.mirror.verify.ComparedLog.ServedBatches;
import io.tidemark.common.digest.Digests;
import io.tidemark.replication.cursor.BatchCursor;
import io.tidemark.replication.record.CompressionHeaderCheck;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.record.RecordInput;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.apache.kafka.common.record.internal.CompressionType;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the records that a {@code read_committed} consumer gets from a range of offsets, and reduces each to
 * hashes. It holds one response, and no whole record. Owned by one thread.
 */
final class HashedRecords implements Closeable {
    /** The offset after the last record. */
    static final long END = Long.MAX_VALUE;

    /** The hash of a missing key; all others are not negative. */
    static final long NO_KEY = -1;

    /** How often in a row a read may return nothing, while the leader loads records. */
    static final int MAX_EMPTY_READS = 120;

    private static final int EMPTY_READ_PAUSE_MS = 250;

    private final ComparedLog log;
    private final long from;
    private final long to;
    private final MessageDigest keys = Digests.sha256();
    private final CRC32C content = new CRC32C();
    private BatchCursor batches = ServedBatches.none().batches();
    private @Nullable RecordInput input;

    /** The offset after the current batch. */
    private long position;
    private long deletedBelow;
    private long offset = -1;
    private long keyHash;
    private long contentHash;
    private boolean isTombstone;

    /** @param to no later than the last stable offset */
    HashedRecords(ComparedLog log, long from, long to) {
        this.log = log;
        this.from = from;
        this.to = to;
        position = from;
    }

    /** Moves to the next record, and returns whether there is one. */
    boolean next() throws IOException {
        while (true) {
            if (input != null && input.advance(Integer.MAX_VALUE)) {
                readRecord(input);
                if (offset >= from && offset < to)
                    return true;
            } else if (position >= to) {
                offset = END;
                return false;
            } else if (batches.next()) {
                openBatch();
            } else {
                fetch();
            }
        }
    }

    long offset() {
        return offset;
    }

    long keyHash() {
        return keyHash;
    }

    boolean isTombstone() {
        return isTombstone;
    }

    /** Returns whether the current records have the same key, timestamp, value and headers. */
    boolean isAtEqualRecord(HashedRecords other) {
        return keyHash == other.keyHash && contentHash == other.contentHash;
    }

    /** The offset below which records were deleted before they were read; 0 if none was. */
    long deletedBelow() {
        return deletedBelow;
    }

    /** Reads until the position has moved. */
    private void fetch() throws IOException {
        long asked = position;
        for (int reads = 0; reads < MAX_EMPTY_READS; reads++) {
            switch (log.read(asked)) {
                case DeletedBelow(long start) -> {
                    deletedBelow = start;
                    position = Math.max(asked, start);
                }
                case EmptyBelow(long end) -> position = Math.max(asked, end);
                case ServedBatches(BatchCursor served) -> accept(served);
            }
            if (position > asked)
                return;
            log.pause(EMPTY_READ_PAUSE_MS);
        }
        throw new IOException("A leader has returned no records at offset " + asked + ".");
    }

    /** Opens the first batch that reaches beyond the position, if there is one. */
    private void accept(BatchCursor served) throws IOException {
        batches = served;
        while (batches.next()) {
            if (batches.batch().nextOffset() > position) {
                openBatch();
                return;
            }
        }
    }

    private void openBatch() throws IOException {
        close();
        RecordBatch batch = batches.batch();
        if (!batches.isIntact() || batch.nextOffset() <= position)
            throw new IOException("The batch at offset " + position
                    + " is damaged, or of a format from before Kafka 0.11.");
        position = batch.nextOffset();
        if (!batches.hasVisibleRecords())
            return;
        if (!CompressionHeaderCheck.isPlausible(CompressionType.forId(batch.codec()), batch.records()))
            throw new IOException("The batch at offset " + batch.baseOffset() + " cannot be decompressed.");
        input = new RecordInput(batch);
    }

    private void readRecord(RecordInput record) throws IOException {
        offset = record.offset();
        long keyBytes = record.number();
        hash(record, keyBytes, keys::update);
        keyHash = keyBytes < 0 ? NO_KEY : ByteBuffer.wrap(keys.digest()).getLong() >>> 1;
        long valueBytes = record.number();
        isTombstone = valueBytes < 0;
        content.reset();
        hash(record, record.remaining(), content::update);
        contentHash = ((valueBytes << Integer.SIZE) | content.getValue())
                ^ Long.reverse(record.timestampMs());
    }

    private static void hash(RecordInput record, long bytes, Consumer<ByteBuffer> hash) throws IOException {
        for (long left = bytes; left > 0;) {
            ByteBuffer piece = record.piece(left);
            left -= piece.remaining();
            hash.accept(piece);
        }
    }

    @Override
    public void close() throws IOException {
        if (input != null)
            input.close();
        input = null;
    }
}
