package io.tidemark.common.sasl;

import io.tidemark.common.sasl.LoginProgress.Challenge;
import io.tidemark.common.sasl.LoginProgress.Complete;
import io.tidemark.common.sasl.LoginProgress.Refused;
import java.util.Optional;
import java.util.OptionalLong;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.security.authenticator.SaslInternalConfigs;
import org.apache.kafka.common.security.scram.ScramLoginModule;

/** The login of one client, from its first token to the last. Used by one thread at a time. */
public final class ServerLogin {
    private final SaslMechanism mechanism;
    private final SaslServer server;
    private final LoginCallbacks callbacks;

    ServerLogin(SaslMechanism mechanism, SaslServer server, LoginCallbacks callbacks) {
        this.mechanism = mechanism;
        this.server = server;
        this.callbacks = callbacks;
    }

    /**
     * Evaluates the client's next token. After a refusal there must be no further one. Whatever the token contains,
     * this method returns.
     */
    public LoginProgress evaluate(byte[] token) {
        try {
            byte[] response = server.evaluateResponse(token);
            SaslToken forClient = response == null ? SaslToken.EMPTY : new SaslToken(response);
            return server.isComplete()
                    ? new Complete(forClient, server.getAuthorizationID(), expiresAtMs(),
                            isByDelegationToken())
                    : new Challenge(forClient);
        } catch (SaslAuthenticationException e) {
            return new Refused(Optional.ofNullable(e.getMessage()), objection(e));
        } catch (SaslException | RuntimeException | StackOverflowError e) {
            // As Kafka does, since these messages can say whether a user exists. A deeply nested text overflows the
            // stack of a parser, which does not harm anybody else.
            return new Refused(Optional.empty(), objection(e));
        }
    }

    private boolean isByDelegationToken() {
        return mechanism.isScram() && Boolean
                .parseBoolean((String) server.getNegotiatedProperty(ScramLoginModule.TOKEN_AUTH_CONFIG));
    }

    private OptionalLong expiresAtMs() {
        return server.getNegotiatedProperty(
                SaslInternalConfigs.CREDENTIAL_LIFETIME_MS_SASL_NEGOTIATED_PROPERTY_KEY) instanceof Long ms
                        ? OptionalLong.of(ms)
                        : OptionalLong.empty();
    }

    private Objection objection(Throwable thrown) {
        return callbacks.objection(thrown).orElseGet(() -> new Objection("invalid token of " + mechanism,
                "it sent no valid token of " + mechanism + ": " + thrown.getMessage()));
    }
}
