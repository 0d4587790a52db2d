package io.tidemark.replication.inspect;

import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.record.RecordInput;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/** Reads the whole records of one batch in order, or reports why they are unreadable. Owned by one thread. */
final class RecordReader implements Closeable {
    /** The largest batch whose records are read, in its size in the file. */
    static final int MAX_BATCH_BYTES = 64 << 20;

    /** The largest record that is read. */
    static final int MAX_RECORD_BYTES = 64 << 20;

    private static final int MAX_HEADERS = 100_000;
    private static final int HIGHEST_CODEC = 4;

    private final RecordBatch batch;
    private final RecordInput in;
    private int left;

    /** @param batch a batch that is wholly in its buffer */
    RecordReader(RecordBatch batch) throws UnreadableRecordsException {
        this.batch = batch;
        this.left = batch.recordCount();
        if (batch.codec() > HIGHEST_CODEC)
            throw new UnreadableRecordsException("the compression codec " + batch.codec() + " is unknown");
        try {
            this.in = new RecordInput(batch);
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
        } catch (RecordInput.Malformed e) {
            throw new UnreadableRecordsException(String.valueOf(e.getMessage()));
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
        in.next(MAX_RECORD_BYTES);
        long timestampMs = batch.baseTimestamp() + in.timestampDelta();
        long offset = batch.baseOffset() + in.offsetDelta();
        ByteBuffer key = readBytes();
        ByteBuffer value = readBytes();
        List<LogRecord.Header> headers = readHeaders();
        if (in.remaining() != 0)
            throw new UnreadableRecordsException(
                    "the record at offset " + offset + " has " + in.remaining() + " bytes too many");
        return new LogRecord(offset, batch.isLogAppendTime() ? batch.maxTimestamp() : timestampMs, key, value,
                headers);
    }

    private List<LogRecord.Header> readHeaders() throws IOException, UnreadableRecordsException {
        long count = in.number();
        if (count < 0 || count > Math.min(MAX_HEADERS, in.remaining()))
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

    private @Nullable ByteBuffer readBytes() throws IOException {
        return in.bytes(in.number());
    }

    /** Frees the decompressor's memory outside the heap. */
    @Override
    public void close() throws IOException {
        in.close();
    }
}
