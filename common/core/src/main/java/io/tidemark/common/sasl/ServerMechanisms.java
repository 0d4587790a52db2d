package io.tidemark.common.sasl;

import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.key.Secret;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.metadata.image.AccessImage;
import io.tidemark.common.metadata.record.ScramMechanism;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.plain.internals.PlainServerCallbackHandler;
import org.apache.kafka.common.security.scram.internals.ScramServerCallbackHandler;

/** The mechanisms that a listener offers, in the order of {@code sasl.enabled.mechanisms}. Safe on any thread. */
public final class ServerMechanisms implements AutoCloseable {
    /** The settings that can change at run time: the mechanisms, and a JAAS line for each. */
    private record Settings(String listener, List<String> enabled, List<Optional<Secret>> lines) {
        static Settings of(DynamicBrokerConfig config, String listener) {
            List<String> enabled = config.listenerOverride(listener, SecurityKeys.SASL_ENABLED_MECHANISMS)
                    .orElseGet(() -> config.currentValue(SecurityKeys.SASL_ENABLED_MECHANISMS));
            return new Settings(listener, enabled,
                    enabled.stream().map(label -> JaasLine.find(config, listener, label)).toList());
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
            for (String label : settings.enabled())
                created.add(create(config, listener, mechanism(listener, label), access));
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

    /**
     * Creates PLAIN alone, as the controllers' listener offers it.
     *
     * @throws ConfigException if the settings do not suffice, with sentences for the operator
     */
    public static ServerMechanism plain(DynamicBrokerConfig config, String listener) throws ConfigException {
        return new ServerMechanism(SaslMechanism.PLAIN, passwords(config, listener), 0, () -> {});
    }

    private static SaslMechanism mechanism(String listener, String label) throws ConfigException {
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

    private static ServerMechanism create(DynamicBrokerConfig config, String listener,
            SaslMechanism mechanism,
            Supplier<AccessImage> access) throws ConfigException {
        requireOwnHandler(config, listener, mechanism);
        long maxSessionMs = config.file().forMechanism(listener, mechanism.label(),
                SecurityKeys.CONNECTIONS_MAX_REAUTH_MS);
        Optional<TokenSecret> secret = TokenSecret.of(config.file());
        return switch (mechanism) {
            case PLAIN -> new ServerMechanism(mechanism, passwords(config, listener), maxSessionMs, () -> {});
            case SCRAM_SHA_256 -> new ServerMechanism(mechanism,
                    () -> new ScramCallbacks(ScramMechanism.SCRAM_SHA_256, access, secret), maxSessionMs,
                    () -> {});
            case SCRAM_SHA_512 -> new ServerMechanism(mechanism,
                    () -> new ScramCallbacks(ScramMechanism.SCRAM_SHA_512, access, secret), maxSessionMs,
                    () -> {});
            case OAUTHBEARER -> tokens(config, listener, maxSessionMs);
        };
    }

    /** The handler of another mechanism would be ignored. {@link TokenValidators} checks those of OAUTHBEARER. */
    private static void requireOwnHandler(DynamicBrokerConfig config, String listener,
            SaslMechanism mechanism)
            throws ConfigException {
        if (mechanism == SaslMechanism.OAUTHBEARER)
            return;
        String own = (mechanism.isScram() ? ScramServerCallbackHandler.class
                : PlainServerCallbackHandler.class)
                .getName();
        if (config
                .listenerOverride(listener, mechanism.label(),
                        SecurityKeys.SASL_SERVER_CALLBACK_HANDLER_CLASS)
                .flatMap(each -> each).filter(handler -> !handler.equals(own)).isPresent())
            throw new ConfigException(List.of("%s for %s on the listener %s must be %s: correct or remove it."
                    .formatted(SecurityKeys.SASL_SERVER_CALLBACK_HANDLER_CLASS, mechanism, listener, own)));
    }

    private static ServerMechanism tokens(DynamicBrokerConfig config, String listener, long maxSessionMs)
            throws ConfigException {
        TokenValidator tokens = TokenValidators.create(config, listener);
        return new ServerMechanism(SaslMechanism.OAUTHBEARER, () -> new TokenCallbacks(tokens), maxSessionMs,
                tokens::close);
    }

    private static Supplier<LoginCallbacks> passwords(DynamicBrokerConfig config, String listener)
            throws ConfigException {
        List<AppConfigurationEntry> entries = JaasLine
                .read(config, listener, SaslMechanism.PLAIN).configurationEntries();
        PlainServerCallbackHandler users = new PlainServerCallbackHandler();
        users.configure(Map.of(), SaslMechanism.PLAIN.label(), entries);
        return () -> new PlainCallbacks(users, name -> JaasContext.configEntryOption(entries, "user_" + name,
                PlainLoginModule.class.getName()) != null);
    }

    /** The names of the mechanisms. */
    public List<String> labels() {
        return offered.stream().map(each -> each.mechanism().label()).toList();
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
