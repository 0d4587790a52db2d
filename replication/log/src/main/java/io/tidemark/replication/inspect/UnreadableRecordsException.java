package io.tidemark.replication.inspect;

/** Thrown when a batch's records do not match its header, or exceed the limits for reading. */
public final class UnreadableRecordsException extends Exception {
    private static final long serialVersionUID = 1L;

    UnreadableRecordsException(String message) {
        super(message);
    }
}
