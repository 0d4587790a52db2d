package io.tidemark.broker.coordinator;

import org.apache.kafka.common.protocol.Errors;

/** Translates the errors of {@link AppendCallback} for clients. */
public final class AppendErrors {
    private AppendErrors() {}

    /**
     * Returns the error for the client.
     *
     * @param tooLarge replaces MESSAGE_TOO_LARGE, which clients only expect for their own records
     */
    public static Errors toClient(Errors error, Errors tooLarge) {
        return error == Errors.MESSAGE_TOO_LARGE ? tooLarge : error;
    }
}
