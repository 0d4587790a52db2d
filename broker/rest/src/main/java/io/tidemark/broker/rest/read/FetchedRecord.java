package io.tidemark.broker.rest.read;

import java.util.List;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * A record of a fetched batch.
 *
 * @param isOmitted whether key, value and headers are left out for their size
 */
@SuppressWarnings("ArrayRecordComponent") // Records are never compared.
public record FetchedRecord(int partition, long offset, long timestampMs, byte @Nullable [] key,
        byte @Nullable [] value, List<Header> headers, boolean isOmitted) {}
