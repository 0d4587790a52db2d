package io.tidemark.broker.console.login;

/**
 * What a session logs in with.
 *
 * @param credentials a header Authorization
 * @param refreshToken gets the next ones from the identity provider; empty if there is none
 * @param renewAtMs when to do so, on the monotonic clock
 */
record SessionSecrets(String credentials, String refreshToken, long renewAtMs) {
    static final long NEVER = Long.MAX_VALUE;

    static SessionSecrets of(String credentials) {
        return new SessionSecrets(credentials, "", NEVER);
    }

    boolean isRenewable() {
        return !refreshToken.isEmpty();
    }

    @Override
    public String toString() {
        return "SessionSecrets";
    }
}
