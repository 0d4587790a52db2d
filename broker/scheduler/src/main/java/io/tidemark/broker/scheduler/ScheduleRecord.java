package io.tidemark.broker.scheduler;

import io.tidemark.common.wire.ScheduleNote;
import io.tidemark.replication.log.LogConfig.RecordRules;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.record.RecordInput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * A record of a topic with schedules.
 *
 * @param key the id of its schedule
 * @param value null for a tombstone
 * @param bytes its size without compression
 * @param isOversized whether it exceeds a limit, so that its value and headers were not read
 */
record ScheduleRecord(long offset, long timestampMs, ByteBuffer key, @Nullable ByteBuffer value,
        List<Header> headers,
        int bytes, boolean isOversized) {
    static final int MAX_BYTES = 8 << 20;
    static final int MAX_HEADERS = 1_000;
    /** The most that the note of a writer may take. */
    static final int MAX_NOTE_BYTES = 4 << 10;
    /** A stored record exceeds a producer's limits by its {@link ScheduleNote}s. */
    private static final int MAX_STORED_BYTES = MAX_BYTES + 2 * MAX_NOTE_BYTES;
    private static final int MAX_STORED_HEADERS = MAX_HEADERS + ScheduleNote.values().length;

    /** Moves to the next record of a batch, and returns whether there is one. */
    static boolean advance(RecordInput in) throws IOException {
        return in.advance(RecordRules.MAX_UNPACKED_BYTES);
    }

    /** Reads the current record. Returns null if it has no key, which no compacted topic accepts. */
    static @Nullable ScheduleRecord read(RecordInput in) throws IOException {
        int bytes = (int) in.remaining();
        ByteBuffer key = in.bytes(in.number());
        ByteBuffer value = bytes > MAX_STORED_BYTES ? null : in.bytes(in.number());
        long count = bytes > MAX_STORED_BYTES ? Long.MAX_VALUE : in.number();
        boolean isOversized = count > MAX_STORED_HEADERS;
        List<Header> headers = isOversized ? List.of() : headers(in, count);
        in.skipRemaining();
        return key == null ? null
                : new ScheduleRecord(in.offset(), in.timestampMs(), key, value, headers, bytes, isOversized);
    }

    private static List<Header> headers(RecordInput in, long count) throws IOException {
        List<Header> headers = new ArrayList<>();
        for (long i = 0; i < count; i++) {
            ByteBuffer name = in.bytes(in.number());
            if (name == null)
                throw new IOException("a header has no name");
            ByteBuffer value = in.bytes(in.number());
            headers.add(new RecordHeader(Utils.utf8(name), Utils.toNullableArray(value)));
        }
        return headers;
    }

    /** Returns this record with other headers, for a new batch. Kafka's builder accepts no other negative timestamp. */
    SimpleRecord with(List<Header> others) {
        return new SimpleRecord(Math.max(RecordBatch.NO_TIMESTAMP, timestampMs), key, value,
                others.toArray(Header[]::new));
    }

    /** Returns whether compaction takes it for the deletion of its key. */
    boolean isTombstone() {
        return value == null && bytes <= MAX_STORED_BYTES;
    }
}
