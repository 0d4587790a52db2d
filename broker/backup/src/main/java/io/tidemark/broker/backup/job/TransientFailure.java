package io.tidemark.broker.backup.job;

import java.io.IOException;

/** A failure whose cause is likely to pass within seconds, such as an election. The message is a sentence. */
public sealed class TransientFailure extends IOException permits DeletedTopicFailure {
    private static final long serialVersionUID = 1;

    public TransientFailure(String message) {
        super(message);
    }
}
