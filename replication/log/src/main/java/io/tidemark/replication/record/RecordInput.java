package io.tidemark.replication.record;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Parses the records of a batch field by field while they are decompressed. Checks every length before it allocates
 * memory, and what is skipped takes none. Decompressors also throw unchecked exceptions for malformed data. Owned by
 * one thread.
 */
public final class RecordInput implements Closeable {
    /** The lengths in a record are inconsistent, or exceed a limit. */
    public static final class Malformed extends IOException {
        private static final long serialVersionUID = 1;

        Malformed(String what) {
            super(what);
        }
    }

    private static final int PIECE_BYTES = 16 << 10;

    private final RecordBatch batch;
    private final InputStream in;
    private final @Nullable ByteBuffer uncompressed;
    private byte[] piece = new byte[0];
    private int recordsRead;
    private long position;
    private long recordEnd;
    private long timestampDelta;
    private long offsetDelta;

    /** @param batch a batch that is wholly in its buffer */
    public RecordInput(RecordBatch batch) {
        this(batch, BufferSupplier.NO_CACHING);
    }

    RecordInput(RecordBatch batch, BufferSupplier buffers) {
        BatchMemory.requireForCodec(batch);
        SnappyLibrary.requireFor(batch.codec());
        this.batch = batch;
        ByteBuffer records = batch.records();
        CompressionType codec = CompressionType.forId(batch.codec());
        uncompressed = codec == CompressionType.NONE ? records : null;
        in = Compression.of(codec).build().wrapForInput(records, RecordBatch.MAGIC, buffers);
    }

    /** Skips the rest of the current record, and reads the next one up to its key; returns false after the last. */
    public boolean advance(long maxRecordBytes) throws IOException {
        if (remaining() > 0)
            skipRemaining();
        if (recordsRead >= batch.recordCount())
            return false;
        next(maxRecordBytes);
        return true;
    }

    /** Reads the next record up to its key. Nothing may remain of the previous one. */
    public void next(long maxRecordBytes) throws IOException {
        recordsRead++;
        recordEnd = Long.MAX_VALUE;
        long size = number();
        if (size < 0 || size > maxRecordBytes)
            throw new Malformed("a record declares " + size + " bytes");
        recordEnd = position + size;
        oneByte();
        timestampDelta = number();
        offsetDelta = number();
    }

    public long timestampDelta() {
        return timestampDelta;
    }

    /** Returns the record's timestamp as consumers see it. */
    public long timestampMs() {
        return batch.isLogAppendTime() ? batch.maxTimestamp() : batch.baseTimestamp() + timestampDelta;
    }

    public long offsetDelta() {
        return offsetDelta;
    }

    public long offset() {
        return batch.baseOffset() + offsetDelta;
    }

    /** Returns how many decompressed bytes have been read and skipped. */
    public long position() {
        return position;
    }

    /** Returns how many bytes of the current record are unread. */
    public long remaining() {
        return recordEnd - position;
    }

    /** Reads a length or a count: a zigzag-encoded number with seven bits per byte. */
    public long number() throws IOException {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            int next = oneByte();
            value |= (next & 0x7fL) << shift;
            if (next < 0x80)
                return (value >>> 1) ^ -(value & 1);
        }
        throw new Malformed("a number has more than ten bytes");
    }

    /** Reads a key or a value whose length has been read; a negative length stands for null. */
    public @Nullable ByteBuffer bytes(long length) throws IOException {
        if (length < 0)
            return null;
        requireRemaining(length);
        byte[] bytes = in.readNBytes(Math.toIntExact(length));
        if (bytes.length < length)
            throw new EOFException("the records are truncated");
        position += length;
        return ByteBuffer.wrap(bytes);
    }

    /** As {@link #bytes}, but returns only the first {@code maxBytes}, and skips the others. */
    public @Nullable ByteBuffer firstBytes(long length, int maxBytes) throws IOException {
        if (length <= maxBytes || length > remaining())
            return bytes(length);
        ByteBuffer first = bytes(maxBytes);
        skip(length - maxBytes);
        return first;
    }

    /** Reads the next piece of a field with {@code length} unread bytes; valid until the next call. */
    public ByteBuffer piece(long length) throws IOException {
        requireRemaining(length);
        int size = (int) Math.min(length, PIECE_BYTES);
        if (piece.length < size)
            piece = new byte[size];
        if (in.readNBytes(piece, 0, size) < size)
            throw new EOFException("the records are truncated");
        position += size;
        return ByteBuffer.wrap(piece, 0, size);
    }

    /** Skips the rest of the current record. */
    public void skipRemaining() throws IOException {
        skip(remaining());
    }

    /** Skips what follows the key, and checks its lengths. */
    public void skipValueAndHeaders() throws IOException {
        skip(Math.max(0, number()));
        long headers = number();
        for (long i = 0; i < headers; i++) {
            skip(number());
            skip(Math.max(0, number()));
        }
        if (headers < 0 || remaining() > 0)
            throw new Malformed("a record does not end with its headers");
    }

    /** Checks that nothing follows the record that has been read. */
    public void requireEnd() throws IOException {
        if (in.read() >= 0)
            throw new Malformed("the batch has more records than it declares");
    }

    private void skip(long length) throws IOException {
        requireRemaining(length);
        // The stream would copy what it skips.
        if (uncompressed != null && length <= uncompressed.remaining())
            uncompressed.position(uncompressed.position() + (int) length);
        else
            in.skipNBytes(length);
        position += length;
    }

    private void requireRemaining(long length) throws Malformed {
        if (length < 0 || length > remaining())
            throw new Malformed(
                    "a field of " + length + " bytes is in a record with " + remaining() + " left");
    }

    private int oneByte() throws IOException {
        int next = in.read();
        if (next < 0)
            throw new EOFException("the records are truncated");
        if (++position > recordEnd)
            throw new Malformed("a record is longer than it declares");
        return next;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
