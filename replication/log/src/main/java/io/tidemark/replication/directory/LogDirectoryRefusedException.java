package io.tidemark.replication.directory;

/** Thrown when a log directory may not be used; the message names the cause and the remedy in one sentence. */
public final class LogDirectoryRefusedException extends Exception {
    private static final long serialVersionUID = 1L;

    LogDirectoryRefusedException(String message) {
        super(message);
    }
}
