package io.tidemark.common.sasl;

import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.security.scram.ScramLoginModule;

/** A mechanism as one listener offers it. Safe on any thread. */
public final class ServerMechanism implements AutoCloseable {
    /** The size of a token with a name and a password of a thousand characters each. */
    private static final int QUICK_BYTES = 2_048;

    private final SaslMechanism mechanism;
    private final Supplier<LoginCallbacks> callbacks;
    private final long maxSessionMs;
    private final Runnable onClose;

    /**
     * Creates the mechanism.
     *
     * @param callbacks creates those of one login
     * @param maxSessionMs after which clients must log in again; 0 for never
     * @param onClose releases what the logins share
     */
    ServerMechanism(SaslMechanism mechanism, Supplier<LoginCallbacks> callbacks, long maxSessionMs,
            Runnable onClose) {
        this.mechanism = mechanism;
        this.callbacks = callbacks;
        this.maxSessionMs = maxSessionMs;
        this.onClose = onClose;
    }

    public SaslMechanism mechanism() {
        return mechanism;
    }

    /** Begins the login of a client. */
    public ServerLogin begin() {
        LoginCallbacks ofLogin = callbacks.get();
        try {
            return new ServerLogin(mechanism, mechanism.newServer(ofLogin), ofLogin);
        } catch (SaslException e) {
            throw new IllegalStateException(mechanism + " is not available", e);
        }
    }

    /**
     * Whether a token may take long: the signature of an access token costs much time, and so do the key of a
     * delegation token, and parsing any token that is far larger than it need be.
     */
    public boolean isSlow(byte[] token) {
        return mechanism == SaslMechanism.OAUTHBEARER || token.length > QUICK_BYTES
                || (mechanism.isScram() && new String(token, StandardCharsets.ISO_8859_1)
                        .contains(ScramLoginModule.TOKEN_AUTH_CONFIG));
    }

    /** After how many milliseconds clients must log in again ({@code connections.max.reauth.ms}); 0 for never. */
    public long maxSessionMs() {
        return maxSessionMs;
    }

    @Override
    public void close() {
        onClose.run();
    }
}
