package io.tidemark.replication.s3;

/** A response has the status of a success, but does not confirm that the store has done what was requested. */
final class InvalidResponseException extends RuntimeException {
    private static final long serialVersionUID = 1;

    InvalidResponseException(String reason) {
        super(reason);
    }
}
