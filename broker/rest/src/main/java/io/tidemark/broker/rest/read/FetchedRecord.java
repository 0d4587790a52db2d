package io.tidemark.broker.rest.read;

import java.util.List;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * A record of a fetched batch.
 *
 * @param omission why key, value and headers are left out; null if they are not
 */
@SuppressWarnings("ArrayRecordComponent") // Records are never compared.
public record FetchedRecord(int partition, long offset, long timestampMs, byte @Nullable [] key,
        byte @Nullable [] value, List<Header> headers, @Nullable String omission) {
    public static FetchedRecord omitted(int partition, long offset, long timestampMs, String why) {
        return new FetchedRecord(partition, offset, timestampMs, null, null, List.of(), why);
    }
}
