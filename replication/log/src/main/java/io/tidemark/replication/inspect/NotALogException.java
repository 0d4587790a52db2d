package io.tidemark.replication.inspect;

import java.io.IOException;

/** Thrown when a path is not a log, or cannot be read; the message is a sentence for a person. */
public final class NotALogException extends IOException {
    private static final long serialVersionUID = 1L;

    NotALogException(String message) {
        super(message);
    }
}
