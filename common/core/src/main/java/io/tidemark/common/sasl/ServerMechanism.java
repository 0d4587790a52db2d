package io.tidemark.common.sasl;

import io.tidemark.common.config.key.SecurityKeys;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerSaslServer;
import org.apache.kafka.common.security.plain.internals.PlainSaslServer;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.apache.kafka.common.security.scram.internals.ScramSaslServer;

/** A mechanism as one listener offers it. Safe on any thread. */
public final class ServerMechanism implements AutoCloseable {
    /** The size of a token with a name and a password of a thousand characters each. */
    private static final int QUICK_BYTES = 2_048;

    /**
     * What checks the credentials.
     *
     * @param callbacks creates those of one login
     * @param onClose releases what the logins share
     * @param isJaasUser whether the listener's {@code sasl.jaas.config} has a user
     */
    record Verifier(Supplier<LoginCallbacks> callbacks, Runnable onClose, Predicate<String> isJaasUser) {
        Verifier(Supplier<LoginCallbacks> callbacks, Runnable onClose) {
            this(callbacks, onClose, _ -> false);
        }

        Verifier(Supplier<LoginCallbacks> callbacks) {
            this(callbacks, () -> {});
        }
    }

    private final SaslMechanism mechanism;
    private final Verifier verifier;
    private final Optional<KerberosService> kerberos;
    private final Optional<PrincipalPlugin> principals;
    private final Optional<LoginThreads> threads;
    private final boolean hasPlugin;
    private final long maxSessionMs;

    ServerMechanism(SaslMechanism mechanism, LoginPlugins plugins, Verifier verifier,
            Optional<KerberosService> kerberos, Optional<PrincipalPlugin> principals) {
        this.mechanism = mechanism;
        this.verifier = verifier;
        this.kerberos = kerberos;
        this.principals = principals;
        hasPlugin = plugins.isOnServer();
        threads = hasPlugin || kerberos.isPresent()
                ? Optional.of(new LoginThreads(plugins.listener() + "-" + mechanism)) : Optional.empty();
        maxSessionMs = plugins.config().file().forMechanism(plugins.listener(), mechanism.label(),
                SecurityKeys.CONNECTIONS_MAX_REAUTH_MS);
    }

    public SaslMechanism mechanism() {
        return mechanism;
    }

    /** Begins the login of a client. */
    public ServerLogin begin(LoginOrigin origin) {
        return new ServerLogin(this, verifier.callbacks().get(), origin);
    }

    SaslServer newServer(LoginCallbacks callbacks) throws SaslException {
        return switch (mechanism) {
            case PLAIN -> new PlainSaslServer(callbacks);
            case SCRAM_SHA_256, SCRAM_SHA_512 -> new ScramSaslServer.ScramSaslServerFactory()
                    .createSaslServer(mechanism.label(), "kafka", "", Map.of(), callbacks);
            case OAUTHBEARER -> new OAuthBearerSaslServer(callbacks);
            case GSSAPI -> kerberos.orElseThrow().newServer(callbacks);
        };
    }

    /** Returns the principal of a completed login. */
    KafkaPrincipal principal(SaslServer server, LoginOrigin origin) {
        if (principals.isPresent())
            return principals.get().build(server, origin);
        String name = server.getAuthorizationID();
        return new KafkaPrincipal(KafkaPrincipal.USER_TYPE,
                kerberos.map(service -> service.user(name)).orElse(name));
    }

    boolean hasJaasUser(String name) {
        return verifier.isJaasUser().test(name);
    }

    /** Whether a plug-in checks the credentials or builds the principal. */
    public boolean hasPlugin() {
        return hasPlugin;
    }

    /** The threads that must evaluate the tokens, if that may block. */
    public Optional<LoginThreads> threads() {
        return threads;
    }

    /**
     * Whether a token may take long: the signature of an access token costs much time, and so do the key of a
     * delegation token, and parsing any token that is far larger than it need be.
     */
    public boolean isSlow(byte[] token) {
        return threads.isPresent() || mechanism == SaslMechanism.OAUTHBEARER || token.length > QUICK_BYTES
                || (mechanism.isScram() && new String(token, StandardCharsets.ISO_8859_1)
                        .contains(ScramLoginModule.TOKEN_AUTH_CONFIG));
    }

    /** After how many milliseconds clients must log in again ({@code connections.max.reauth.ms}); 0 for never. */
    public long maxSessionMs() {
        return maxSessionMs;
    }

    @Override
    public void close() {
        verifier.onClose().run();
        kerberos.ifPresent(KerberosService::close);
    }
}
