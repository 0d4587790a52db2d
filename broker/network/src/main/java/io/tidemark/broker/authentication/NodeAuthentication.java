package io.tidemark.broker.authentication;

import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.Listener;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ListenerOverrides;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.metadata.image.AccessImage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.sasl.NodeLogin;
import io.tidemark.common.sasl.PrincipalPlugin;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The authentication of a node's connections: of clients on its listeners, and of the node itself at other brokers.
 * Safe on any thread.
 */
public final class NodeAuthentication implements AutoCloseable {
    private static final Set<SecurityProtocol> WITH_SASL = Set.of(SecurityProtocol.SASL_PLAINTEXT,
            SecurityProtocol.SASL_SSL);

    private static final Logger LOG = LoggerFactory.getLogger(NodeAuthentication.class);

    private final Map<String, ListenerAuthentication> listeners = new HashMap<>();
    private final Map<String, PrincipalPlugin> principalPlugins = new HashMap<>();
    private @Nullable NodeLogin login;

    /**
     * Reads the settings of all listeners that authenticate their clients by SASL. May block, since it fetches the keys
     * for access tokens, and the node's own token.
     *
     * @param access returns the newest metadata, with the SCRAM credentials
     * @throws IOException if the settings do not suffice, with sentences for the operator
     */
    public static NodeAuthentication load(NodeConfig config, Supplier<AccessImage> access, Clock clock)
            throws IOException {
        NodeAuthentication loaded = new NodeAuthentication();
        try {
            for (Listener each : config.listeners().ofClients())
                loaded.add(new DynamicBrokerConfig(config, Map.of(), Map.of()), each, access, clock);
            return loaded;
        } catch (ConfigException e) {
            loaded.close();
            throw new IOException(e.getMessage(), e);
        }
    }

    /**
     * Reads the settings for tools on a controller's listener. They log in as nodes do, whichever mechanisms the
     * brokers offer.
     *
     * @throws IOException if the settings do not suffice, with sentences for the operator
     */
    public static NodeAuthentication ofTools(NodeConfig config, Listener listener,
            Supplier<AccessImage> access, Clock clock) throws IOException {
        NodeAuthentication loaded = new NodeAuthentication();
        Map<String, String> mechanism = Map.of(
                ListenerOverrides.PREFIX + listener.name().toLowerCase(Locale.ROOT) + "."
                        + SecurityKeys.SASL_ENABLED_MECHANISMS.name(),
                config.get(SecurityKeys.SASL_MECHANISM_CONTROLLER_PROTOCOL));
        try {
            loaded.add(new DynamicBrokerConfig(config, mechanism, Map.of()), listener, access, clock);
            return loaded;
        } catch (ConfigException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private void add(DynamicBrokerConfig settings, Listener listener, Supplier<AccessImage> access,
            Clock clock)
            throws ConfigException {
        NodeConfig config = settings.file();
        if (!WITH_SASL.contains(listener.protocol())) {
            PrincipalPlugin.of(settings, listener.name())
                    .ifPresent(plugin -> principalPlugins.put(listener.name(), plugin));
            return;
        }
        ListenerAuthentication created = new ListenerAuthentication(settings, listener.name(), access, clock);
        listeners.put(listener.name(), created);
        if (!listener.name().equals(config.listeners().interBroker()))
            return;
        String mechanism = config.get(SecurityKeys.SASL_MECHANISM_INTER_BROKER_PROTOCOL);
        login = NodeLogin.of(config, listener.name(), mechanism);
        if (created.mechanisms().find(mechanism).isEmpty())
            throw new ConfigException(List.of(
                    "Brokers authenticate to each other with %s, but their listener %s enables %s: add it to %s."
                            .formatted(
                                    mechanism, listener.name(), created.mechanisms().labels(),
                                    "sasl.enabled.mechanisms")));
    }

    /**
     * Applies mechanisms and users that were changed at run time to all further logins. May block. Invalid settings are
     * logged, and those before them stay in use.
     *
     * @param newest returns the configuration that is in force
     */
    public void reconfigure(Supplier<DynamicBrokerConfig> newest) {
        for (ListenerAuthentication each : listeners.values()) {
            try {
                each.reconfigure(newest);
            } catch (ConfigException e) {
                LOG.warn(
                        "Failed to reconfigure the authentication of a listener; keeping its previous settings: {}",
                        e.getMessage());
            }
        }
    }

    /**
     * Checks mechanisms and users before they are changed at run time. May block.
     *
     * @throws IOException if they do not suffice, with sentences for the operator
     */
    public void validate(DynamicBrokerConfig config) throws IOException {
        try {
            for (ListenerAuthentication each : listeners.values())
                each.validate(config);
        } catch (ConfigException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Returns how clients log in on a listener; null if they need not. */
    public @Nullable ListenerAuthentication of(String listener) {
        return listeners.get(listener);
    }

    /** Returns the principal builder of a listener without SASL, unless it is the default. */
    public Optional<PrincipalPlugin> principalPlugin(String listener) {
        return Optional.ofNullable(principalPlugins.get(listener));
    }

    /** Returns how this node logs in to other brokers; null if it need not. */
    public @Nullable NodeLogin login() {
        return login;
    }

    @Override
    public void close() {
        listeners.values().forEach(ListenerAuthentication::close);
        if (login != null)
            login.close();
    }
}
