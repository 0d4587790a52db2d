package io.tidemark.replication.s3;

import java.io.IOException;
import java.io.UncheckedIOException;

/** The content of an upload cannot be read. Unchecked, so that the client does not take it for a broken connection. */
final class UnreadableContentException extends UncheckedIOException {
    private static final long serialVersionUID = 1;

    UnreadableContentException(IOException cause) {
        super(cause);
    }
}
