package io.tidemark.broker.net.frame;

/** The direct memory has no room for the rest of a frame, so its connection must be closed. */
public final class NoMemoryForFrame extends RuntimeException {
    private static final long serialVersionUID = 1;

    NoMemoryForFrame(String message) {
        super(message, null, false, false);
    }
}
