package io.tidemark.broker.share.deadletter;

import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * What a letter has of its record.
 *
 * @param key null if the record has none
 * @param value null if the record has none
 */
record RecordContent(@Nullable ByteBuffer key, @Nullable ByteBuffer value, List<Header> headers) {
    /** For a letter that only says where the record was. */
    static final RecordContent NONE = new RecordContent(null, null, List.of());

    /** The heap of a header without its name and value. An empty one has only two bytes in a batch. */
    static final int HEADER_BYTES = 100;

    /** Estimates its heap. */
    int bytes() {
        return (key == null ? 0 : key.remaining()) + (value == null ? 0 : value.remaining())
                + headers.stream().mapToInt(RecordContent::bytes).sum();
    }

    private static int bytes(Header header) {
        return HEADER_BYTES + header.key().length() + (header.value() == null ? 0 : header.value().length);
    }
}
