package io.tidemark.broker.registry.state;

import java.util.concurrent.CompletionException;

/** An expected failure of a request. The message is for its client. */
public final class RegistryException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final RegistryError error;

    RegistryException(RegistryError error, String message) {
        super(message, null, false, false);
        this.error = error;
    }

    /** Returns the failure of a future without the wrapper that a dependent future adds. */
    public static Throwable unwrap(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause()
                : failure;
    }

    public RegistryError error() {
        return error;
    }
}
