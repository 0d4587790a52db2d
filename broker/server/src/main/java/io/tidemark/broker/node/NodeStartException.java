package io.tidemark.broker.node;

import org.jspecify.annotations.Nullable;

/** Thrown if a node cannot start. The message is one sentence for the operator. */
public final class NodeStartException extends Exception {
    private static final long serialVersionUID = 1L;

    public NodeStartException(String sentence, @Nullable Throwable cause) {
        super(sentence, cause);
    }
}
