package io.tidemark.broker.rest.write;

import io.tidemark.broker.rest.call.RestError;
import java.nio.ByteBuffer;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** A record on its way to the log. In the end it has either an offset or an error. Used by one thread at a time. */
final class OutgoingRecord {
    /** Not less than the lengths and deltas of a record take in a batch, and those of a header. */
    private static final int RECORD_OVERHEAD_BYTES = 36;
    private static final int HEADER_OVERHEAD_BYTES = 10;

    final @Nullable ByteBuffer key;
    final @Nullable ByteBuffer value;
    final Header[] headers;
    /** Not less than its size in a batch. */
    final int maxBytes;
    int partition;
    long timestampMs;
    long offset = -1;
    @Nullable
    RestError error;

    OutgoingRecord(int partition, long timestampMs, @Nullable ByteBuffer key, @Nullable ByteBuffer value,
            Header[] headers) {
        this.partition = partition;
        this.timestampMs = timestampMs;
        this.key = key;
        this.value = value;
        this.headers = headers;
        int bytes = RECORD_OVERHEAD_BYTES + (key == null ? 0 : key.remaining())
                + (value == null ? 0 : value.remaining());
        for (Header each : headers)
            bytes += HEADER_OVERHEAD_BYTES + Utils.utf8Length(each.key())
                    + (each.value() == null ? 0 : each.value().length);
        maxBytes = bytes;
    }

    SimpleRecord toSimpleRecord() {
        return new SimpleRecord(timestampMs, key, value, headers);
    }
}
