package io.tidemark.common.sasl;

import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** What one token of a client has led to. */
public sealed interface LoginProgress {
    /** The client has to send a further token. */
    record Challenge(SaslToken token) implements LoginProgress {}

    /**
     * The client is authenticated.
     *
     * @param token the last one for the client, which may be empty
     * @param principal the very object of the principal builder, if there is one
     * @param expiresAtMs when its credentials expire, in milliseconds since the epoch
     */
    record Complete(SaslToken token, KafkaPrincipal principal,
            OptionalLong expiresAtMs) implements LoginProgress {}

    /**
     * The client is not who it claims to be, or has sent something invalid.
     *
     * @param message what the client may know; empty where that must not say more than that its credentials are invalid
     * @param objection the reason for the operator
     */
    record Refused(Optional<String> message, Objection objection) implements LoginProgress {}
}
