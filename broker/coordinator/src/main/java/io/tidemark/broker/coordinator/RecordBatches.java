package io.tidemark.broker.coordinator;

import io.tidemark.replication.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.jspecify.annotations.Nullable;

/**
 * Builds record batches of a coordinator's records.
 *
 * @param <R> a record
 */
final class RecordBatches<R> {
    /** The most bytes of a record beside its key and value: lengths, deltas, attributes, the header count. */
    private static final int RECORD_OVERHEAD_BYTES = 32;

    /** A placeholder: the log sets the epoch. */
    private static final int NO_LEADER_EPOCH = -1;

    private final LogFormat<?, R> format;
    private final Compression compression;

    RecordBatches(LogFormat<?, R> format, Compression compression) {
        this.format = format;
        this.compression = compression;
    }

    /** A record in its encoded form. */
    record Packed(ByteBuffer key, @Nullable ByteBuffer value) {
        int bytes() {
            return RECORD_OVERHEAD_BYTES + key.remaining() + (value == null ? 0 : value.remaining());
        }
    }

    /** Builds one batch of all records. */
    ByteBuffer batch(List<R> records, long timestampMs) {
        return batch(records, timestampMs, bytes -> MemoryRecords.builder(bytes, compression,
                TimestampType.CREATE_TIME, 0));
    }

    /** Builds one batch within a producer's transaction. The log does not check its sequence numbers. */
    ByteBuffer batch(List<R> records, long timestampMs, long producerId, short producerEpoch) {
        return batch(records, timestampMs, bytes -> MemoryRecords.builder(bytes, RecordBatch.MAGIC,
                compression, TimestampType.CREATE_TIME, 0, timestampMs, producerId, producerEpoch, 0, true,
                NO_LEADER_EPOCH));
    }

    private ByteBuffer batch(List<R> records, long timestampMs,
            Function<ByteBuffer, MemoryRecordsBuilder> builders) {
        List<Packed> packed = new ArrayList<>(records.size());
        int bytes = RecordBatch.HEADER_BYTES;
        for (R record : records) {
            Packed each = pack(record);
            packed.add(each);
            bytes += each.bytes();
        }
        try (MemoryRecordsBuilder builder = builders.apply(ByteBuffer.allocate(bytes))) {
            for (Packed each : packed)
                builder.append(timestampMs, each.key(), each.value());
            return builder.build().buffer();
        }
    }

    /**
     * Splits records into parts of at most that many bytes, in order; only a part with a single record may be larger.
     */
    List<List<R>> parts(List<R> records, int maxBytes) {
        List<List<R>> parts = new ArrayList<>();
        int begin = 0;
        int bytes = RecordBatch.HEADER_BYTES;
        for (int i = 0; i < records.size(); i++) {
            int more = pack(records.get(i)).bytes();
            if (i > begin && bytes + more > maxBytes) {
                parts.add(records.subList(begin, i));
                begin = i;
                bytes = RecordBatch.HEADER_BYTES;
            }
            bytes += more;
        }
        parts.add(records.subList(begin, records.size()));
        return parts;
    }

    private Packed pack(R record) {
        return new Packed(format.key(record), format.value(record));
    }
}
