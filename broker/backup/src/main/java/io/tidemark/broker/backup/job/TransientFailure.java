package io.tidemark.broker.backup.job;

import java.io.IOException;

/** A failure whose cause is likely to pass within seconds, such as an election. The message is a sentence. */
public final class TransientFailure extends IOException {
    private static final long serialVersionUID = 1;

    public TransientFailure(String message) {
        super(message);
    }
}
