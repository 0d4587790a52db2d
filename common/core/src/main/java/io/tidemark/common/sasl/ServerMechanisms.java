package io.tidemark.common.sasl;

import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.Secret;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.metadata.image.AccessImage;
import io.tidemark.common.metadata.record.ScramMechanism;
import io.tidemark.common.sasl.ServerMechanism.Verifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.plain.internals.PlainServerCallbackHandler;
import org.apache.kafka.common.security.scram.internals.ScramServerCallbackHandler;

/** The mechanisms that a listener offers, in the order of {@code sasl.enabled.mechanisms}. Safe on any thread. */
public final class ServerMechanisms implements AutoCloseable {
    private static final ConfigKey<Optional<String>> HANDLER = SecurityKeys.SASL_SERVER_CALLBACK_HANDLER_CLASS;

    /** The settings that can change at run time: the mechanisms, a JAAS line for each, and the rules of Kerberos. */
    private record Settings(String listener, List<String> enabled, List<Optional<Secret>> lines,
            List<String> rules) {
        static Settings of(DynamicBrokerConfig config, String listener) {
            List<String> enabled = config.listenerOverride(listener, SecurityKeys.SASL_ENABLED_MECHANISMS)
                    .orElseGet(() -> config.currentValue(SecurityKeys.SASL_ENABLED_MECHANISMS));
            return new Settings(listener, enabled,
                    enabled.stream().map(label -> JaasLine.find(config, listener, label)).toList(),
                    KerberosService.rules(config, listener));
        }
    }

    private final Settings settings;
    private final List<ServerMechanism> offered;

    private ServerMechanisms(Settings settings, List<ServerMechanism> offered) {
        this.settings = settings;
        this.offered = List.copyOf(offered);
    }

    /**
     * Creates the mechanisms of a listener from the node's settings. May block, since it fetches the keys for access
     * tokens.
     *
     * @param access returns the newest metadata, with the SCRAM credentials
     * @throws ConfigException if the settings do not suffice, with sentences for the operator
     */
    public static ServerMechanisms of(DynamicBrokerConfig config, String listener,
            Supplier<AccessImage> access)
            throws ConfigException {
        Settings settings = Settings.of(config, listener);
        List<ServerMechanism> created = new ArrayList<>();
        try {
            for (String label : settings.enabled()) {
                SaslMechanism mechanism = mechanism(listener, label);
                requireOwnHandler(config, listener, mechanism);
                created.add(create(config, listener, mechanism, access));
            }
            if (created.isEmpty())
                throw unserved(listener, "none");
        } catch (ConfigException e) {
            created.forEach(ServerMechanism::close);
            throw e;
        }
        return new ServerMechanisms(settings, created);
    }

    /** Whether {@link #of} would create the same mechanisms from these settings. */
    public boolean hasSettings(DynamicBrokerConfig config) {
        return Settings.of(config, settings.listener()).equals(settings);
    }

    static List<String> enabled(DynamicBrokerConfig config, String listener) {
        return Settings.of(config, listener).enabled();
    }

    static SaslMechanism mechanism(String listener, String label) throws ConfigException {
        Optional<SaslMechanism> found = SaslMechanism.of(label);
        if (found.isEmpty())
            throw unserved(listener, label);
        return found.get();
    }

    private static ConfigException unserved(String listener, String label) {
        return new ConfigException(
                List.of("The SASL mechanism of the listener %s is %s, which is not supported:"
                        .formatted(listener, label) + " set sasl.enabled.mechanisms to some of "
                        + SaslMechanism.labels() + "."));
    }

    /** As {@link #of}, for a single mechanism, whether or not it is in {@code sasl.enabled.mechanisms}. */
    public static ServerMechanism create(DynamicBrokerConfig config, String listener, SaslMechanism mechanism,
            Supplier<AccessImage> access) throws ConfigException {
        LoginPlugins plugins = new LoginPlugins(config, listener, mechanism.label());
        Optional<PrincipalPlugin> principals = PrincipalPlugin.of(config, listener);
        Optional<KerberosService> kerberos = mechanism == SaslMechanism.GSSAPI
                ? Optional.of(KerberosService.of(config, listener)) : Optional.empty();
        if (plugins.className(HANDLER).isPresent())
            return new ServerMechanism(mechanism, plugins, plugin(plugins, mechanism), kerberos, principals);
        Optional<TokenSecret> secret = TokenSecret.of(config.file());
        Verifier verifier = switch (mechanism) {
            case PLAIN -> passwords(config, listener);
            case SCRAM_SHA_256 ->
                new Verifier(() -> new ScramCallbacks(ScramMechanism.SCRAM_SHA_256, access, secret));
            case SCRAM_SHA_512 ->
                new Verifier(() -> new ScramCallbacks(ScramMechanism.SCRAM_SHA_512, access, secret));
            case OAUTHBEARER -> tokens(config, listener);
            case GSSAPI -> new Verifier(kerberos::orElseThrow);
        };
        return new ServerMechanism(mechanism, plugins, verifier, kerberos, principals);
    }

    private static Verifier plugin(LoginPlugins plugins, SaslMechanism mechanism) throws ConfigException {
        AuthenticateCallbackHandler handler = plugins.handler(HANDLER,
                JaasLine.ofPlugin(plugins.config(), plugins.listener(), mechanism));
        return new Verifier(() -> new PluginCallbacks(handler), () -> LoginThreads.close(handler::close));
    }

    /** Kafka's handler of another mechanism would be ignored. {@link TokenValidators} checks those of OAUTHBEARER. */
    private static void requireOwnHandler(DynamicBrokerConfig config, String listener,
            SaslMechanism mechanism)
            throws ConfigException {
        if (mechanism == SaslMechanism.OAUTHBEARER || mechanism == SaslMechanism.GSSAPI
                || new LoginPlugins(config, listener, mechanism.label()).className(HANDLER).isPresent())
            return;
        String own = (mechanism.isScram() ? ScramServerCallbackHandler.class
                : PlainServerCallbackHandler.class)
                .getName();
        if (config.listenerOverride(listener, mechanism.label(), HANDLER).flatMap(each -> each)
                .filter(handler -> !handler.equals(own)).isPresent())
            throw new ConfigException(List.of("%s for %s on the listener %s must be %s: correct or remove it."
                    .formatted(HANDLER, mechanism, listener, own)));
    }

    private static Verifier tokens(DynamicBrokerConfig config, String listener) throws ConfigException {
        TokenValidator tokens = TokenValidators.create(config, listener);
        return new Verifier(() -> new TokenCallbacks(tokens), tokens::close);
    }

    private static Verifier passwords(DynamicBrokerConfig config, String listener)
            throws ConfigException {
        List<AppConfigurationEntry> entries = JaasLine
                .read(config, listener, SaslMechanism.PLAIN).configurationEntries();
        PlainServerCallbackHandler users = new PlainServerCallbackHandler();
        users.configure(Map.of(), SaslMechanism.PLAIN.label(), entries);
        Predicate<String> isUser = name -> JaasContext.configEntryOption(entries, "user_" + name,
                PlainLoginModule.class.getName()) != null;
        return new Verifier(() -> new PlainCallbacks(users, isUser), () -> {}, isUser);
    }

    /** The names of the mechanisms. */
    public List<String> labels() {
        return offered.stream().map(each -> each.mechanism().label()).toList();
    }

    /** Whether a plug-in takes part in the logins by any mechanism. */
    public boolean hasPlugin() {
        return offered.stream().anyMatch(ServerMechanism::hasPlugin);
    }

    boolean hasJaasUser(String name) {
        for (ServerMechanism each : offered) {
            if (each.hasJaasUser(name))
                return true;
        }
        return false;
    }

    /** The mechanism with a name, if it is offered. */
    public Optional<ServerMechanism> find(String label) {
        return offered.stream().filter(each -> each.mechanism().label().equals(label)).findFirst();
    }

    @Override
    public void close() {
        offered.forEach(ServerMechanism::close);
    }
}
