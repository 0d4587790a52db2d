package io.tidemark.common.sasl;

import java.util.Optional;
import java.util.OptionalLong;

/** What one token of a client has led to. */
public sealed interface LoginProgress {
    /** The client has to send a further token. */
    record Challenge(SaslToken token) implements LoginProgress {}

    /**
     * The client is authenticated.
     *
     * @param token the last one for the client, which may be empty
     * @param user the name of its principal
     * @param expiresAtMs when its credentials expire, in milliseconds since the epoch
     * @param byDelegationToken whether it has logged in with a delegation token of that principal
     */
    record Complete(SaslToken token, String user, OptionalLong expiresAtMs, boolean byDelegationToken)
            implements
                LoginProgress {}

    /**
     * The client is not who it claims to be, or has sent something invalid.
     *
     * @param message what the client may know; empty where that must not say more than that its credentials are invalid
     * @param objection the reason for the operator
     */
    record Refused(Optional<String> message, Objection objection) implements LoginProgress {}
}
