package io.tidemark.common.sasl;

import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.Listener;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.plugin.PluginException;
import io.tidemark.common.plugin.Plugins;
import io.tidemark.common.port.Disk;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.apache.kafka.common.security.auth.Login;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/** Finds the classes, JAAS entries and files that a start needs for logins. Runs no plug-in, and contacts nothing. */
public final class LoginChecks {
    private final NodeConfig file;
    private final DynamicBrokerConfig config;
    private final Disk disk;

    public LoginChecks(NodeConfig file, Disk disk) {
        this.disk = disk;
        this.file = file;
        config = new DynamicBrokerConfig(file, Map.of(), Map.of());
    }

    /** Throws the first problem, in the words of a start. */
    public void run() throws ConfigException {
        for (Listener each : file.listeners().ofClients())
            checkClients(each);
        checkControllers(file.listeners().controllerNames().getFirst());
    }

    private void checkClients(Listener listener) throws ConfigException {
        String name = listener.name();
        checkPrincipalBuilder(name);
        if (!hasSasl(listener.protocol()))
            return;
        for (String label : ServerMechanisms.enabled(config, name))
            checkServer(name, ServerMechanisms.mechanism(name, label));
        Optional<SaslMechanism> own = SaslMechanism
                .of(file.get(SecurityKeys.SASL_MECHANISM_INTER_BROKER_PROTOCOL));
        if (name.equals(file.listeners().interBroker()) && own.isPresent())
            checkOwnLogin(name, own.get());
    }

    private void checkControllers(String listener) throws ConfigException {
        boolean serves = file.roles().contains(NodeConfig.Role.CONTROLLER);
        if (serves)
            checkPrincipalBuilder(listener);
        Optional<SaslMechanism> mechanism = SaslMechanism
                .of(file.get(SecurityKeys.SASL_MECHANISM_CONTROLLER_PROTOCOL));
        if (mechanism.isEmpty() || !hasSasl(file.protocol(listener)))
            return;
        checkOwnLogin(listener, mechanism.get());
        if (serves)
            checkServer(listener, mechanism.get());
    }

    private void checkPrincipalBuilder(String listener) throws ConfigException {
        Optional<String> name = PrincipalPlugin.className(file, listener);
        try {
            if (name.isPresent())
                Plugins.find(SecurityKeys.PRINCIPAL_BUILDER_CLASS.name(), name.get(),
                        KafkaPrincipalBuilder.class);
        } catch (PluginException e) {
            throw LoginPlugins.refusal(e);
        }
    }

    private void checkServer(String listener, SaslMechanism mechanism) throws ConfigException {
        if (mechanism == SaslMechanism.GSSAPI)
            checkOwnLogin(listener, mechanism);
        LoginPlugins plugins = new LoginPlugins(config, listener, mechanism.label());
        if (plugins.find(SecurityKeys.SASL_SERVER_CALLBACK_HANDLER_CLASS, AuthenticateCallbackHandler.class)
                .isPresent())
            JaasLine.ofPlugin(config, listener, mechanism);
        else if (mechanism == SaslMechanism.PLAIN)
            JaasLine.read(config, listener, mechanism);
        else if (mechanism == SaslMechanism.OAUTHBEARER)
            checkTokenValidation(listener);
    }

    private void checkTokenValidation(String listener) throws ConfigException {
        JaasLine.optional(config, listener, SaslMechanism.OAUTHBEARER);
        if (!TokenValidators.isUnsecured(config, listener))
            new LoginFiles(config, listener, disk)
                    .checkEndpoint(SecurityKeys.SASL_OAUTHBEARER_JWKS_ENDPOINT_URL);
    }

    private void checkOwnLogin(String listener, SaslMechanism mechanism) throws ConfigException {
        JaasContext context = JaasLine.read(config, listener, mechanism);
        LoginPlugins plugins = new LoginPlugins(config, listener, mechanism.label());
        plugins.find(SecurityKeys.SASL_LOGIN_CLASS, Login.class);
        plugins.find(SecurityKeys.SASL_LOGIN_CALLBACK_HANDLER_CLASS, AuthenticateCallbackHandler.class);
        plugins.find(SecurityKeys.SASL_CLIENT_CALLBACK_HANDLER_CLASS, AuthenticateCallbackHandler.class);
        if (plugins.isOnClient())
            return;
        LoginFiles files = new LoginFiles(config, listener, disk);
        if (mechanism == SaslMechanism.GSSAPI)
            files.checkKeytabs(context);
        else if (mechanism == SaslMechanism.OAUTHBEARER)
            files.checkEndpoint(SecurityKeys.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL);
    }

    private static boolean hasSasl(SecurityProtocol protocol) {
        return protocol == SecurityProtocol.SASL_PLAINTEXT || protocol == SecurityProtocol.SASL_SSL;
    }
}
