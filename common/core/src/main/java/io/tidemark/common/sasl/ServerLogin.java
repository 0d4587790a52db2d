package io.tidemark.common.sasl;

import io.tidemark.common.sasl.LoginProgress.Challenge;
import io.tidemark.common.sasl.LoginProgress.Complete;
import io.tidemark.common.sasl.LoginProgress.Refused;
import java.util.Optional;
import java.util.OptionalLong;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.authenticator.SaslInternalConfigs;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.jspecify.annotations.Nullable;

/** The login of one client, from its first token to the last. Used by one thread at a time. */
public final class ServerLogin {
    private final ServerMechanism offered;
    private final SaslMechanism mechanism;
    private final LoginCallbacks callbacks;
    private final LoginOrigin origin;

    /** Created with the first token, since that may block. */
    private @Nullable SaslServer server;

    ServerLogin(ServerMechanism offered, LoginCallbacks callbacks, LoginOrigin origin) {
        this.offered = offered;
        this.callbacks = callbacks;
        this.origin = origin;
        mechanism = offered.mechanism();
    }

    /**
     * Evaluates the client's next token. After a refusal there must be no further one. Whatever the token contains,
     * this method returns.
     */
    public LoginProgress evaluate(byte[] token) {
        try {
            if (server == null)
                server = offered.newServer(callbacks);
            byte[] response = server.evaluateResponse(token);
            SaslToken forClient = response == null ? SaslToken.EMPTY : new SaslToken(response);
            return server.isComplete() ? complete(server, forClient) : new Challenge(forClient);
        } catch (SaslAuthenticationException e) {
            return new Refused(Optional.ofNullable(e.getMessage()), objection(e));
        } catch (SaslException | RuntimeException | StackOverflowError e) {
            // As Kafka does, since these messages can say whether a user exists. A deeply nested text overflows the
            // stack of a parser, which does not harm anybody else.
            return new Refused(Optional.empty(), objection(e));
        }
    }

    /** Returns what the client has logged in with, once the login is complete. */
    public LoginAccount account() {
        return callbacks.account();
    }

    private LoginProgress complete(SaslServer server, SaslToken forClient) {
        try {
            KafkaPrincipal principal = offered.principal(server, origin);
            if (isByDelegationToken(server))
                principal.tokenAuthenticated(true);
            return new Complete(forClient, principal, expiresAtMs(server));
        } catch (RuntimeException e) {
            return new Refused(Optional.empty(), new Objection("no principal",
                    "failed to build the principal of " + server.getAuthorizationID() + ": " + e));
        }
    }

    private boolean isByDelegationToken(SaslServer server) {
        return mechanism.isScram() && Boolean
                .parseBoolean((String) server.getNegotiatedProperty(ScramLoginModule.TOKEN_AUTH_CONFIG));
    }

    private static OptionalLong expiresAtMs(SaslServer server) {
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
