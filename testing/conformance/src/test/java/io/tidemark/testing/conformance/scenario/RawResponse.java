package io.tidemark.testing.conformance.scenario;

import java.util.Locale;
import org.apache.kafka.common.protocol.ApiMessage;

/** The result of one request: a message, or the reason why there is none. */
public sealed interface RawResponse {
    /**
     * A response that could be parsed.
     *
     * @param trailingBytes the bytes of the frame after the end of the message
     * @param isCorrelated whether it has the correlation id of the request
     */
    record Received(ApiMessage message, short version, int trailingBytes, boolean isCorrelated)
            implements
                RawResponse {}

    /** Why there is no message. */
    enum Missing implements RawResponse {
        CLOSED, TIMEOUT, UNREADABLE
    }

    /** Returns {@code response}, {@code closed}, {@code timeout} or {@code unreadable}. */
    default String outcome() {
        return switch (this) {
            case Received _ -> "response";
            case Missing missing -> missing.name().toLowerCase(Locale.ROOT);
        };
    }

    /** Returns the message, or ends the scenario if there is none. */
    default <T extends ApiMessage> T as(Class<T> type) {
        if (this instanceof Received received)
            return type.cast(received.message());
        throw new IllegalStateException("Expected " + type.getSimpleName() + ", got: " + outcome());
    }
}
