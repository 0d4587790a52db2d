package io.tidemark.replication.inspect;

import io.tidemark.replication.record.RecordBatch;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the records of one batch in order, and decompresses them if necessary. Checks every length before it allocates
 * memory. Owned by one thread.
 */
final class RecordReader {
    /** The largest batch whose records are read, in its size in the file. */
    static final int MAX_BATCH_BYTES = 64 << 20;

    /** The largest record that is read. */
    static final int MAX_RECORD_BYTES = 64 << 20;

    private static final int MAX_HEADERS = 100_000;
    private static final int HIGHEST_CODEC = 4;

    private final RecordBatch batch;
    private final InputStream in;
    private int left;
    private int bytesLeftOfRecord;

    /** @param batch a batch that is wholly in its buffer */
    RecordReader(RecordBatch batch) throws UnreadableRecordsException {
        this.batch = batch;
        this.left = batch.recordCount();
        if (batch.codec() > HIGHEST_CODEC)
            throw new UnreadableRecordsException("the compression codec " + batch.codec() + " is unknown");
        ByteBuffer records = batch.buffer().duplicate()
                .limit(batch.position() + batch.sizeInBytes())
                .position(batch.position() + RecordBatch.HEADER_BYTES).slice();
        this.in = decompress(CompressionType.forId(batch.codec()), records);
    }

    private static InputStream decompress(CompressionType type, ByteBuffer records)
            throws UnreadableRecordsException {
        try {
            return Compression.of(type).build().wrapForInput(records, RecordBatch.MAGIC,
                    BufferSupplier.NO_CACHING);
        } catch (KafkaException e) {
            throw undecodable(e);
        }
    }

    /** Returns the next record, or null after the last. */
    @Nullable
    LogRecord next() throws UnreadableRecordsException {
        if (left <= 0)
            return null;
        left--;
        try {
            return read();
        } catch (EOFException e) {
            throw new UnreadableRecordsException("the records end " + (left + 1) + " too early");
        } catch (IOException | KafkaException | IllegalArgumentException e) {
            throw undecodable(e);
        } catch (OutOfMemoryError e) {
            // A decompressor has used a length from corrupt or hostile data; nothing of it stays allocated.
            throw new UnreadableRecordsException("a compressed block needs more memory than there is");
        }
    }

    private static UnreadableRecordsException undecodable(Exception e) {
        return new UnreadableRecordsException("they cannot be decompressed: " + e.getMessage());
    }

    private LogRecord read() throws IOException, UnreadableRecordsException {
        bytesLeftOfRecord = Integer.MAX_VALUE;
        int size = (int) readVarlong();
        if (size < 0 || size > MAX_RECORD_BYTES)
            throw new UnreadableRecordsException("a record declares " + size + " bytes");
        bytesLeftOfRecord = size;
        readByte();
        long timestampMs = batch.baseTimestamp() + readVarlong();
        long offset = batch.baseOffset() + readVarlong();
        ByteBuffer key = readBytes();
        ByteBuffer value = readBytes();
        List<LogRecord.Header> headers = readHeaders();
        if (bytesLeftOfRecord != 0)
            throw new UnreadableRecordsException(
                    "the record at offset " + offset + " has " + bytesLeftOfRecord
                            + " bytes too many");
        return new LogRecord(offset, batch.isLogAppendTime() ? batch.maxTimestamp() : timestampMs, key, value,
                headers);
    }

    private List<LogRecord.Header> readHeaders() throws IOException, UnreadableRecordsException {
        long count = readVarlong();
        if (count < 0 || count > Math.min(MAX_HEADERS, bytesLeftOfRecord))
            throw new UnreadableRecordsException("a record declares " + count + " headers");
        List<LogRecord.Header> headers = new ArrayList<>((int) Math.min(count, 16));
        for (int i = 0; i < count; i++) {
            ByteBuffer key = readBytes();
            if (key == null)
                throw new UnreadableRecordsException("a header has no name");
            headers.add(new LogRecord.Header(StandardCharsets.UTF_8.decode(key).toString(), readBytes()));
        }
        return headers;
    }

    private @Nullable ByteBuffer readBytes() throws IOException, UnreadableRecordsException {
        long length = readVarlong();
        if (length < 0)
            return null;
        if (length > bytesLeftOfRecord)
            throw new UnreadableRecordsException("a field of " + length + " bytes is in a record with "
                    + bytesLeftOfRecord + " left");
        byte[] bytes = in.readNBytes((int) length);
        if (bytes.length < length)
            throw new EOFException();
        bytesLeftOfRecord -= bytes.length;
        return ByteBuffer.wrap(bytes);
    }

    /** Reads a zigzag-encoded number with seven bits per byte, as in Protocol Buffers. */
    private long readVarlong() throws IOException, UnreadableRecordsException {
        long raw = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            int next = readByte();
            raw |= (next & 0x7fL) << shift;
            if (next < 0x80)
                return (raw >>> 1) ^ -(raw & 1);
        }
        throw new UnreadableRecordsException("a number has more than ten bytes");
    }

    private int readByte() throws IOException, UnreadableRecordsException {
        int next = in.read();
        if (next < 0)
            throw new EOFException();
        if (--bytesLeftOfRecord < 0)
            throw new UnreadableRecordsException("a record is longer than it declares");
        return next;
    }
}
