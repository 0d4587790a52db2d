package io.tidemark.broker.produce;

import io.tidemark.broker.produce.FieldObserver.Kind;
import io.tidemark.replication.record.RecordBatch;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The fast path over the records of one batch. It skips those that are valid, need no correction, have less than 8 KiB
 * and lie wholly in the buffer. It stops at any other record, which {@link RecordScanner} then reads. Not thread-safe.
 *
 * <p>Varints stay in their zigzag encoding, where a length is doubled and null is 1. One that has more bytes than are
 * read here stays negative.
 */
final class TypicalRecords {
    /** The most bytes that are read from the start of a record to its key. */
    private static final int MAX_PREFIX_BYTES = 11;
    private static final int NULL = 1;

    private final long baseMs;
    private final long oldestMs;
    private final long newestMs;
    private final boolean keysNeeded;
    private final long maxRecordBytes;
    private final @Nullable FieldObserver observer;
    private long maxTimestampMs = RecordBatch.NO_TIMESTAMP;

    /** @param baseMs the batch's base timestamp; a valid timestamp is from {@code oldestMs} to {@code newestMs} */
    TypicalRecords(long baseMs, long oldestMs, long newestMs, boolean keysNeeded, long maxRecordBytes,
            @Nullable FieldObserver observer) {
        this.baseMs = baseMs;
        this.oldestMs = oldestMs;
        this.newestMs = newestMs;
        this.keysNeeded = keysNeeded;
        this.maxRecordBytes = maxRecordBytes;
        this.observer = observer;
    }

    /** Returns the greatest timestamp of the skipped records. */
    long maxTimestampMs() {
        return maxTimestampMs;
    }

    /**
     * Moves the buffer's position behind the typical records that begin there.
     *
     * <p>Each varint has branches of its own, so that the compiler and the processor predict its size. With one method
     * for all varints, or a call for each record, small records take two to three times as long.
     *
     * @param from the index in the batch of the record at the position
     * @param count the number of records in the batch
     * @return the index of the first record that was not skipped
     */
    int skip(ByteBuffer bytes, int from, int count) {
        int start = bytes.position();
        int index = from;
        for (; index < count && start <= bytes.limit() - MAX_PREFIX_BYTES; index++) {
            int at = start;
            int length = bytes.get(at++);
            if (length < 0)
                length = withSecondByte(length, bytes.get(at++));
            if (!isLength(length) || length >> 1 > maxRecordBytes || length >> 1 > bytes.limit() - at)
                break;
            int end = at + (length >> 1);
            at++; // The attributes.
            int timestamp = bytes.get(at++);
            if (timestamp < 0)
                timestamp = withSecondByte(timestamp, bytes.get(at++));
            if (timestamp < 0)
                timestamp = withThirdByte(timestamp, bytes.get(at++));
            long timestampMs = baseMs + unzigzag(timestamp);
            if (timestamp < 0 || timestampMs < oldestMs || timestampMs > newestMs)
                break;
            int offset = bytes.get(at++);
            if (offset < 0)
                offset = withSecondByte(offset, bytes.get(at++));
            if (offset < 0)
                offset = withThirdByte(offset, bytes.get(at++));
            int key = bytes.get(at++);
            if (key < 0)
                key = withSecondByte(key, bytes.get(at++));
            if (offset != 2L * index || (key == NULL ? keysNeeded : !isLength(key))
                    || key >> 1 >= end - at - 1)
                break;
            int keyAt = at;
            at += key >> 1;
            int value = bytes.get(at++);
            if (value < 0)
                value = withSecondByte(value, bytes.get(at++));
            if ((value != NULL && !isLength(value)) || value >> 1 >= end - at)
                break;
            int headersAt = at + (value >> 1);
            if (bytes.get(headersAt) == 0 ? headersAt != end - 1 : !areHeadersTypical(bytes, headersAt, end))
                break;
            if (observer != null) {
                observer.field(Kind.KEY, bytes, keyAt, unzigzag(key));
                observer.field(Kind.VALUE, bytes, at, unzigzag(value));
                observer.endRecord();
            }
            if (timestampMs > maxTimestampMs)
                maxTimestampMs = timestampMs;
            start = end;
        }
        bytes.position(start);
        return index;
    }

    /** Returns whether the headers are valid and end with their record, and neither an observer nor a check has to see them. */
    private boolean areHeadersTypical(ByteBuffer bytes, int countAt, int end) {
        int at = countAt;
        int fields = bytes.get(at++);
        if (!isLength(fields) || observer != null)
            return false;
        // The encoded count is the number of names and values together. Only a value may be null.
        for (int field = 0; field < fields; field++) {
            if (at >= end)
                return false;
            int length = bytes.get(at++);
            if (length < 0 && at < end)
                length = withSecondByte(length, bytes.get(at++));
            if ((length == NULL ? field % 2 == 0 : !isLength(length)) || length >> 1 > end - at)
                return false;
            if (length >> 1 == RecordScanner.SCHEDULE_TARGET_BYTES && field % 2 == 0
                    && RecordScanner.isScheduleTarget(bytes, at))
                return false;
            at += length >> 1;
        }
        return at == end;
    }

    private static int withSecondByte(int varint, byte next) {
        return (varint & 0x7f) | next << 7;
    }

    private static int withThirdByte(int varint, byte next) {
        return (varint & 0x3fff) | next << 14;
    }

    /** Returns whether a varint is complete and its value is not negative. */
    private static boolean isLength(int varint) {
        return (varint & (Integer.MIN_VALUE | 1)) == 0;
    }

    private static int unzigzag(int varint) {
        return (varint >>> 1) ^ -(varint & 1);
    }
}
