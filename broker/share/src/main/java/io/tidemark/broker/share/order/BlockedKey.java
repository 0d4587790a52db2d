package io.tidemark.broker.share.order;

import com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * A key whose records wait for an earlier one.
 *
 * @param name null if the records cannot be decoded
 * @param offset the record that they wait for
 * @param sinceMs since when it has been the first of its key, on the monotonic clock
 * @param waiting how many of the records that were read wait for it
 */
public record BlockedKey(@Nullable Name name, long offset, long sinceMs, long waiting) {
    /**
     * The beginning of a key.
     *
     * @param prefix at most {@link #MAX_BYTES}
     * @param keyBytes the size of the whole key
     */
    public record Name(ByteString prefix, int keyBytes) {
        static final int MAX_BYTES = 64;
    }
}
