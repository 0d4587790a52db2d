package io.tidemark.broker.rest.write;

import io.tidemark.broker.rest.call.RestCall;
import io.tidemark.broker.rest.call.RestError;
import org.jspecify.annotations.Nullable;

/**
 * A sender's name for one write. Writes of one user with equal keys and equal records are stored once. So if a call makes
 * several writes, each needs a key of its own that is the same whenever the call is repeated.
 */
record IdempotencyKey(String value) {
    private static final int MAX_CHARS = 255;

    /** Returns the key in the header {@code Idempotency-Key}, which may be in quotes; null if there is no such header. */
    static @Nullable IdempotencyKey of(RestCall call) {
        return call.header("idempotency-key").map(IdempotencyKey::parse).orElse(null);
    }

    /** An empty key is most likely a variable that was not set, and would make equal events pass for repeats. */
    static IdempotencyKey parse(String header) {
        String text = header.strip();
        if (text.length() >= 2 && text.startsWith("\"") && text.endsWith("\""))
            text = text.substring(1, text.length() - 1);
        if (text.isEmpty() || text.length() > MAX_CHARS)
            throw RestError.malformed("An idempotency key must have from 1 to " + MAX_CHARS + " characters.");
        return new IdempotencyKey(text);
    }
}
