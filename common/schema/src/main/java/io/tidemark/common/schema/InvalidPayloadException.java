package io.tidemark.common.schema;

/** A payload, or the JSON for one, does not match its schema. The message names the field where that is known. */
public final class InvalidPayloadException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public InvalidPayloadException(String message) {
        super(message);
    }

    public InvalidPayloadException(String message, Throwable cause) {
        super(message, cause);
    }
}
