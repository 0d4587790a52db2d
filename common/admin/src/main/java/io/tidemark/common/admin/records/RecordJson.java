package io.tidemark.common.admin.records;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.TimestampType;
import org.jspecify.annotations.Nullable;

/**
 * A record in JSON, as {@code consume} prints it and {@code produce} reads it.
 *
 * @param timestamp in milliseconds; null if the record has none
 */
public record RecordJson(int partition, long offset, @Nullable Long timestamp, @Nullable ByteBuffer key,
        @Nullable ByteBuffer value, List<HeaderJson> headers) {
    public record HeaderJson(String name, @Nullable ByteBuffer value) {}

    public static RecordJson of(ConsumerRecord<byte[], byte[]> record) {
        List<HeaderJson> headers = new ArrayList<>();
        for (Header each : record.headers()) headers.add(new HeaderJson(each.key(), wrap(each.value())));
        boolean hasTimestamp = record.timestampType() != TimestampType.NO_TIMESTAMP_TYPE
                && record.timestamp() >= 0;
        return new RecordJson(record.partition(), record.offset(),
                hasTimestamp ? (Long) record.timestamp() : null, wrap(record.key()), wrap(record.value()),
                headers);
    }

    private static @Nullable ByteBuffer wrap(byte @Nullable [] bytes) {
        return bytes == null ? null : ByteBuffer.wrap(bytes);
    }
}
