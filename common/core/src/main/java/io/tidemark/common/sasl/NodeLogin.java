package io.tidemark.common.sasl;

import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.KerberosKeys;
import io.tidemark.common.config.key.SecurityKeys;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import javax.security.auth.Subject;
import javax.security.auth.login.AppConfigurationEntry;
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
    private final Optional<LoginThreads> threads;

    private NodeLogin(SaslMechanism mechanism, LoginManager credentials,
            AuthenticateCallbackHandler callbacks, boolean mayBlock) {
        this.mechanism = mechanism;
        this.credentials = credentials;
        this.callbacks = callbacks;
        threads = mayBlock ? Optional.of(new LoginThreads("node")) : Optional.empty();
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
        NodeLogin login = create(new DynamicBrokerConfig(config, Map.of(), Map.of()), listener,
                mechanism.get());
        if (login.mechanism == SaslMechanism.GSSAPI && "".equals(login.credentials.serviceName())) {
            login.close();
            throw new ConfigException(List.of(KerberosKeys.SASL_KERBEROS_SERVICE_NAME
                    + " is not set: set it to the first part of the nodes' principals, such as kafka."));
        }
        return login;
    }

    static NodeLogin create(DynamicBrokerConfig config, String listener, SaslMechanism mechanism)
            throws ConfigException {
        boolean isKerberos = mechanism == SaslMechanism.GSSAPI;
        JaasContext context = JaasLine.read(config, listener, mechanism);
        LoginPlugins plugins = new LoginPlugins(config, listener, mechanism.label());
        Map<String, Object> settings = NodeLoginSettings.of(plugins, mechanism);
        Class<? extends Login> login = loginClass(mechanism);
        AuthenticateCallbackHandler callbacks = callbacks(plugins, mechanism, context.configurationEntries());
        try {
            return new NodeLogin(mechanism,
                    LoginManager.acquireLoginManager(context, mechanism.label(), login, settings), callbacks,
                    isKerberos || plugins.isOnClient());
        } catch (LoginException | RuntimeException | LinkageError e) {
            String problem = isKerberos
                    ? "This node failed to log in to Kerberos: " + KerberosFailure.describe(e)
                    : "This node has no credentials to authenticate to other nodes with " + mechanism + ": "
                            + e.getMessage();
            throw new ConfigException(List.of(problem + "; see " + (context.dynamicJaasConfig() == null
                    ? context.name() + " in the JAAS file" : JaasLine.name(listener, mechanism)) + "."));
        }
    }

    /**
     * Reads the credentials with which this node is a client of another cluster. May block, as {@link #of}.
     *
     * @param settings those of a Kafka client, parsed
     */
    public static NodeLogin ofClient(SaslMechanism mechanism, Map<String, ?> settings) throws LoginException {
        JaasContext context = JaasContext.loadClientContext(settings);
        return new NodeLogin(mechanism,
                LoginManager.acquireLoginManager(context, mechanism.label(), loginClass(mechanism), settings),
                standardCallbacks(mechanism, context.configurationEntries()),
                mechanism == SaslMechanism.GSSAPI);
    }

    private static Class<? extends Login> loginClass(SaslMechanism mechanism) {
        return switch (mechanism) {
            case PLAIN, SCRAM_SHA_256, SCRAM_SHA_512 -> DefaultLogin.class;
            case OAUTHBEARER -> OAuthBearerRefreshingLogin.class;
            case GSSAPI -> KeytabLogin.class;
        };
    }

    private static AuthenticateCallbackHandler callbacks(LoginPlugins plugins, SaslMechanism mechanism,
            List<AppConfigurationEntry> entries) throws ConfigException {
        if (plugins.className(SecurityKeys.SASL_CLIENT_CALLBACK_HANDLER_CLASS).isPresent())
            return plugins.handler(SecurityKeys.SASL_CLIENT_CALLBACK_HANDLER_CLASS, entries);
        return standardCallbacks(mechanism, entries);
    }

    private static AuthenticateCallbackHandler standardCallbacks(SaslMechanism mechanism,
            List<AppConfigurationEntry> entries) {
        AuthenticateCallbackHandler callbacks = mechanism == SaslMechanism.OAUTHBEARER
                ? new OAuthBearerSaslClientCallbackHandler() : new SaslClientCallbackHandler();
        callbacks.configure(Map.of(), mechanism.label(), entries);
        return callbacks;
    }

    /** The threads that must begin the logins and compute their tokens, if that may block. */
    public Optional<LoginThreads> threads() {
        return threads;
    }

    Subject subject() {
        return credentials.subject();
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
            throw new SaslException("a login by " + mechanism + " cannot begin: " + e.getCause(),
                    e.getCause());
        }
    }

    private SaslClient client(String host) throws SaslException {
        String[] names = {mechanism.label()};
        SaslClient client = switch (mechanism) {
            // As in Kafka, the principal of a node at an IP address has the name of that address.
            case GSSAPI -> Sasl.createSaslClient(names, null, credentials.serviceName(),
                    new InetSocketAddress(host, 0).getHostName(),
                    Map.of(Sasl.SERVER_AUTH, "true"), callbacks);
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
        if (threads.isPresent())
            LoginThreads.close(this::release);
        else
            release();
    }

    private void release() {
        credentials.release();
        callbacks.close();
    }
}
