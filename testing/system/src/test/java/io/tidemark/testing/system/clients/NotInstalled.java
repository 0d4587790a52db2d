package io.tidemark.testing.system.clients;

/** Thrown if a client cannot be installed on this machine; the message is one sentence with the reason. */
final class NotInstalled extends Exception {
    private static final long serialVersionUID = 1L;

    NotInstalled(String reason) {
        super(reason);
    }
}
