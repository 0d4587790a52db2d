package io.tidemark.common.sasl;

import java.util.concurrent.CompletionException;
import javax.security.auth.Subject;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;

/**
 * This node's side of one login at another node. Used by one thread at a time, and not by a shard: SCRAM computes some
 * thousand hashes.
 */
public final class LoginExchange {
    private static final byte[] NOTHING = {};

    private final Subject subject;
    private final SaslClient client;

    LoginExchange(Subject subject, SaslClient client) {
        this.subject = subject;
        this.client = client;
    }

    /** Returns the first token. */
    public byte[] begin() throws SaslException {
        return client.hasInitialResponse() ? respond(NOTHING) : NOTHING;
    }

    /**
     * Returns the token that responds to the other node's.
     *
     * @throws SaslException if the other node's token is not valid
     */
    public byte[] respond(byte[] challenge) throws SaslException {
        try {
            byte[] token = Subject.callAs(subject, () -> client.evaluateChallenge(challenge));
            return token == null ? NOTHING : token;
        } catch (CompletionException e) {
            throw new SaslException(
                    client.getMechanismName().equals(SaslMechanism.GSSAPI.label())
                            ? KerberosFailure.describe(e) : "the response of the other node is invalid",
                    e.getCause());
        }
    }

    /** Returns whether no further token is expected. */
    public boolean isComplete() {
        return client.isComplete();
    }
}
