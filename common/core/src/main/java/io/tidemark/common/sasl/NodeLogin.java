package io.tidemark.common.sasl;

import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.SecurityKeys;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import javax.security.auth.Subject;
import javax.security.auth.login.LoginException;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.Login;
import org.apache.kafka.common.security.authenticator.DefaultLogin;
import org.apache.kafka.common.security.authenticator.LoginManager;
import org.apache.kafka.common.security.authenticator.SaslClientCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerRefreshingLogin;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerSaslClient;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerSaslClientCallbackHandler;
import org.apache.kafka.common.security.scram.internals.ScramSaslClient;

/**
 * How this node logs in to others: by one mechanism, with the credentials in the {@code sasl.jaas.config} of a
 * listener. Access tokens are replaced before they expire, by a thread of kafka-clients. Safe on any thread.
 */
public final class NodeLogin implements AutoCloseable {
    private final SaslMechanism mechanism;
    private final LoginManager credentials;
    private final AuthenticateCallbackHandler callbacks;

    private NodeLogin(SaslMechanism mechanism, LoginManager credentials,
            AuthenticateCallbackHandler callbacks) {
        this.mechanism = mechanism;
        this.credentials = credentials;
        this.callbacks = callbacks;
    }

    /**
     * Reads the credentials. May block, since it gets the first access token.
     *
     * @param listener the listener that nodes reach each other on
     * @param label the mechanism's name
     * @throws ConfigException if there are no valid credentials, with sentences for the operator
     */
    public static NodeLogin of(NodeConfig config, String listener, String label) throws ConfigException {
        Optional<SaslMechanism> mechanism = SaslMechanism.of(label);
        if (mechanism.isEmpty())
            throw new ConfigException(List.of(
                    "Nodes cannot authenticate to each other with %s: set %s to one of %s.".formatted(label,
                            SecurityKeys.SASL_MECHANISM_INTER_BROKER_PROTOCOL, SaslMechanism.labels())));
        return create(config, listener, mechanism.get());
    }

    private static NodeLogin create(NodeConfig config, String listener, SaslMechanism mechanism)
            throws ConfigException {
        boolean hasTokens = mechanism == SaslMechanism.OAUTHBEARER;
        JaasContext context = JaasLine.read(new DynamicBrokerConfig(config, Map.of(), Map.of()), listener,
                mechanism);
        Map<String, Object> settings = NodeLoginSettings.of(config, listener, mechanism);
        Class<? extends Login> login = hasTokens ? OAuthBearerRefreshingLogin.class : DefaultLogin.class;
        AuthenticateCallbackHandler callbacks = hasTokens ? new OAuthBearerSaslClientCallbackHandler()
                : new SaslClientCallbackHandler();
        callbacks.configure(settings, mechanism.label(), context.configurationEntries());
        try {
            return new NodeLogin(mechanism,
                    LoginManager.acquireLoginManager(context, mechanism.label(), login, settings), callbacks);
        } catch (LoginException | RuntimeException e) {
            throw new ConfigException(
                    List.of("This node has no credentials to authenticate to other nodes with %s: %s; see %s."
                            .formatted(mechanism, e.getMessage(), JaasLine.name(listener, mechanism))));
        }
    }

    public SaslMechanism mechanism() {
        return mechanism;
    }

    /**
     * Begins a login at another node.
     *
     * @param host the other node's name or address
     */
    public LoginExchange begin(String host) throws SaslException {
        Subject subject = credentials.subject();
        try {
            return new LoginExchange(subject, Subject.callAs(subject, () -> client(host)));
        } catch (CompletionException e) {
            throw new SaslException("a login by " + mechanism + " cannot begin", e.getCause());
        }
    }

    private SaslClient client(String host) throws SaslException {
        String[] names = {mechanism.label()};
        SaslClient client = switch (mechanism) {
            case PLAIN -> Sasl.createSaslClient(names, null, "kafka", host, Map.of(), callbacks);
            case SCRAM_SHA_256, SCRAM_SHA_512 -> new ScramSaslClient.ScramSaslClientFactory()
                    .createSaslClient(names, null, "kafka", host, Map.of(), callbacks);
            case OAUTHBEARER -> new OAuthBearerSaslClient.OAuthBearerSaslClientFactory()
                    .createSaslClient(names, null, "kafka", host, Map.of(), callbacks);
        };
        if (client == null)
            throw new SaslException("Java has no client for " + mechanism);
        return client;
    }

    @Override
    public void close() {
        credentials.release();
        callbacks.close();
    }
}
