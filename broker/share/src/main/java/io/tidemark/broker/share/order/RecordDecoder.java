package io.tidemark.broker.share.order;

import io.tidemark.broker.produce.RecordChecks;
import io.tidemark.broker.share.order.DecodedRecords.Entry;
import io.tidemark.replication.cursor.BatchCursor;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.record.RecordInput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decompresses batches and hashes the keys of their records. The size of the result is limited, whatever the batches
 * expand to: it may end within a batch. Used once, by a thread that may block.
 */
final class RecordDecoder {
    private static final Logger LOG = LoggerFactory.getLogger(RecordDecoder.class);

    /** The result ends after so many records, or with the record that reaches this size. */
    static final int MAX_RECORDS = 16_384;
    static final int MAX_BYTES = 2 << 20;

    /** Of a larger record, only the hash and the beginning of its key are kept. */
    static final int MAX_RECORD_BYTES = 1 << 20;

    /** The most bytes of a record before its key. */
    private static final int RECORD_PREFIX_BYTES = 32;

    // The hash is FNV-1a.
    private static final long HASH_BASIS = 0xcbf29ce484222325L;
    private static final long HASH_PRIME = 0x100000001b3L;

    private final long first;
    private final long hashMask;
    private final List<Entry> entries = new ArrayList<>();
    private ByteBuffer out = ByteBuffer.allocate(0);

    /** The offset up to which the result is complete. */
    private long end;

    /** The offsets of markers and aborted records. */
    private long skipped;

    /** @param hashMask the bits of a hash that count */
    RecordDecoder(long first, long hashMask) {
        this.first = first;
        this.hashMask = hashMask;
        end = first;
    }

    /**
     * Decodes the records from the first offset on.
     *
     * @param batches whole batches, of which the first ends at or after that offset
     * @param isDeliverable returns whether the group gets the batch with a base offset
     */
    DecodedRecords decode(ByteBuffer batches, LongPredicate isDeliverable) {
        reserve(Math.min(batches.limit(), MAX_BYTES) + RECORD_PREFIX_BYTES);
        for (BatchCursor cursor = BatchCursor.of(batches); !isFull() && cursor.next();) {
            RecordBatch batch = cursor.batch();
            if (isDeliverable.test(batch.baseOffset()))
                decodeOrGiveUp(batch);
            else
                skip(batch);
        }
        return end == first ? DecodedRecords.unknown(first)
                : new DecodedRecords(first, end, entries, out.array(),
                        entries.size() + skipped < end - first);
    }

    private boolean isFull() {
        return entries.size() >= MAX_RECORDS || out.position() >= MAX_BYTES;
    }

    private void skip(RecordBatch batch) {
        if (!batch.isEmptied())
            skipped += batch.nextOffset() - Math.max(end, batch.baseOffset());
        end = Math.max(end, batch.nextOffset());
    }

    private void decodeOrGiveUp(RecordBatch batch) {
        try {
            if (!batch.isIntact())
                throw new IOException("its checksum is wrong");
            decode(batch);
        } catch (IOException | RuntimeException e) {
            // Decompressors throw various exceptions for malformed data.
            LOG.debug("Failed to read the keys of a {}: {}", batch, e.toString());
            for (end = Math.max(end, batch.baseOffset()); end <= batch.lastOffset() && !isFull(); end++)
                entries.add(Entry.unknown(end));
        }
    }

    private void decode(RecordBatch batch) throws IOException {
        int headerAt = out.position();
        reserve(RecordBatch.HEADER_BYTES);
        out.put(batch.buffer().slice(batch.position(), RecordBatch.HEADER_BYTES));
        long maxBytes = RecordChecks.maxUnpackedBytes(batch.sizeInBytes());
        try (RecordInput in = new RecordInput(batch)) {
            for (int left = batch.recordCount(); left > 0; left--) {
                in.next(Math.min(maxBytes - in.position(), Integer.MAX_VALUE));
                long offset = in.offset();
                if (offset < batch.baseOffset() || offset > batch.lastOffset())
                    throw new IOException("a record has an offset of another batch");
                if (offset >= end) {
                    entries.add(copy(in, offset, headerAt));
                    end = offset + 1;
                }
                in.skipRemaining();
                if (isFull())
                    return;
            }
        }
        end = Math.max(end, batch.nextOffset());
    }

    /** Copies a record that has been read up to its key. */
    private Entry copy(RecordInput in, long offset, int headerAt) throws IOException {
        int keyBytes = Math.toIntExact(Math.max(-1, in.number()));
        boolean isKept = in.remaining() <= MAX_RECORD_BYTES;
        int at = out.position();
        reserve(isKept ? RECORD_PREFIX_BYTES + (int) in.remaining() : BlockedKey.Name.MAX_BYTES);
        if (isKept)
            writePrefix(in, keyBytes);
        int keyAt = out.position();
        // A record without a key waits for no other, so it gets a hash of its own.
        long hash = keyBytes < 0 ? ~offset
                : copyKey(in, keyBytes, isKept ? keyBytes : BlockedKey.Name.MAX_BYTES);
        while (isKept && in.remaining() > 0)
            out.put(in.piece(in.remaining()));
        return new Entry(offset, hash, headerAt, at, isKept ? out.position() - at : 0, keyAt, keyBytes);
    }

    private void writePrefix(RecordInput in, int keyBytes) {
        ByteUtils.writeVarint(Byte.BYTES + ByteUtils.sizeOfVarlong(in.timestampDelta())
                + ByteUtils.sizeOfVarlong(in.offsetDelta()) + ByteUtils.sizeOfVarint(keyBytes)
                + (int) in.remaining(), out);
        // No attribute of a record is defined.
        out.put((byte) 0);
        ByteUtils.writeVarlong(in.timestampDelta(), out);
        ByteUtils.writeVarlong(in.offsetDelta(), out);
        ByteUtils.writeVarint(keyBytes, out);
    }

    /** Copies the first bytes of a key, and returns the hash of all. */
    private long copyKey(RecordInput in, int keyBytes, int keptBytes) throws IOException {
        long hash = HASH_BASIS;
        int done = 0;
        while (done < keyBytes) {
            ByteBuffer piece = in.piece(keyBytes - (long) done);
            for (int i = 0; i < piece.limit(); i++)
                hash = (hash ^ (piece.get(i) & 0xff)) * HASH_PRIME;
            out.put(piece.array(), piece.arrayOffset(),
                    Math.clamp(keptBytes - (long) done, 0, piece.limit()));
            done += piece.limit();
        }
        return hash & hashMask;
    }

    private void reserve(int bytes) {
        if (out.remaining() < bytes)
            out = ByteBuffer.allocate(Math.max(out.position() + bytes, Math.min(2 * out.capacity(),
                    MAX_BYTES + MAX_RECORD_BYTES))).put(out.flip());
    }
}
