package io.tidemark.testing.bench.refused;

/** A reason for which a node refuses a connection. */
enum RefusalReason {
    PLAINTEXT_TO_TLS(true),
    EXPIRED_CERTIFICATE(true),
    FOREIGN_CERTIFICATE(true),
    TLS_TO_PLAINTEXT(false),
    WRONG_PASSWORD(false),
    FOREIGN_TOKEN(false);

    private final boolean isByTls;

    RefusalReason(boolean isByTls) {
        this.isByTls = isByTls;
    }

    /** Returns whether listeners with TLS refuse this, rather than those with a login in plaintext. */
    boolean isByTls() {
        return isByTls;
    }
}
