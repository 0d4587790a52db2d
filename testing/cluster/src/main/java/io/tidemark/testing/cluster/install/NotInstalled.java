package io.tidemark.testing.cluster.install;

/** Thrown if a client cannot be installed on this machine; the message is one sentence with the reason. */
public final class NotInstalled extends Exception {
    private static final long serialVersionUID = 1L;

    public NotInstalled(String reason) {
        super(reason);
    }
}
