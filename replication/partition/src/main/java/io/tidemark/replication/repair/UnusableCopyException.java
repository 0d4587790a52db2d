package io.tidemark.replication.repair;

/** Another replica's batches cannot be combined with this log, or it cannot be shown that they can. */
final class UnusableCopyException extends RuntimeException {
    private static final long serialVersionUID = 1;

    UnusableCopyException(String reason) {
        super(reason);
    }
}
