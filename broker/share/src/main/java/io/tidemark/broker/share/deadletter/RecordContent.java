package io.tidemark.broker.share.deadletter;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * What a letter has of its record.
 *
 * @param key null if the record has none
 * @param value null if the record has none
 */
record RecordContent(@Nullable ByteBuffer key, @Nullable ByteBuffer value) {
    /** For a letter that only says where the record was. */
    static final RecordContent NONE = new RecordContent(null, null);

    int bytes() {
        return (key == null ? 0 : key.remaining()) + (value == null ? 0 : value.remaining());
    }
}
