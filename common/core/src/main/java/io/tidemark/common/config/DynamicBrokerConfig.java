package io.tidemark.common.config;

import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.DynamicConfigKeys;
import io.tidemark.common.config.key.KafkaType;
import io.tidemark.common.config.key.ListenerKeys;
import io.tidemark.common.config.key.ListenerOverrides;
import io.tidemark.common.config.key.Parsed;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.config.key.Scope;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.config.key.Status;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The configuration of a broker at one moment: the dynamic config of the broker, or else of all brokers, or else its
 * file, or else the default (KIP-226). Code that uses a dynamic key reads it here each time. Immutable; safe on any
 * thread.
 */
public final class DynamicBrokerConfig {
    /** The bound on keys that one warning names. */
    private static final int MAX_NAMED = 20;

    private final NodeConfig node;
    private final Map<String, String> broker;
    private final Map<String, String> cluster;
    private final ListenerOverrides forListeners = new ListenerOverrides();

    /**
     * Combines the layers. Values that this node cannot parse are ignored.
     *
     * @param broker the dynamic configs of this broker
     * @param cluster the dynamic configs of all brokers
     */
    public DynamicBrokerConfig(NodeConfig node, Map<String, String> broker, Map<String, String> cluster) {
        this.node = node;
        this.broker = broker;
        this.cluster = cluster;
        broker.forEach((name, text) -> {
            if (name.startsWith(ListenerOverrides.PREFIX))
                forListeners.read(name, text, new ArrayList<>());
        });
    }

    /**
     * The configuration after a change of the dynamic configs of this broker.
     *
     * @param changes the new values by the names of the keys; empty ones delete the key
     */
    public DynamicBrokerConfig with(Map<String, Optional<String>> changes) {
        Map<String, String> changed = new HashMap<>(broker);
        changes.forEach((name, value) -> value.ifPresentOrElse(text -> changed.put(name, text),
                () -> changed.remove(name)));
        return new DynamicBrokerConfig(node, changed, cluster);
    }

    /** The dynamic configs of this broker, as text by the names of their keys. */
    public Map<String, String> ownValues() {
        return Collections.unmodifiableMap(broker);
    }

    /**
     * The configuration with the placeholders replaced in the dynamic secrets of one kind, for the node's listeners. Code that uses such a secret
     * must read it from the result. Blocks on the disk.
     *
     * @param keyPrefix the beginning of their keys, such as {@code ssl.}
     */
    public DynamicBrokerConfig withResolvedSecrets(String keyPrefix) throws ConfigException {
        Map<String, String> resolved = new HashMap<>(broker);
        for (Map.Entry<String, String> each : broker.entrySet()) {
            boolean isUsed = each.getKey().startsWith(ListenerOverrides.PREFIX)
                    && node.listeners().isKnown(ListenerOverrides.listenerOf(each.getKey()));
            if (isUsed && DynamicConfigKeys.BROKER.find(each.getKey())
                    .filter(key -> key.isSecret() && key.name().startsWith(keyPrefix)).isPresent())
                resolved.put(each.getKey(), node.providers().resolveDynamic(each.getKey(), each.getValue()));
        }
        return resolved.equals(broker) ? this : new DynamicBrokerConfig(node, resolved, cluster);
    }

    /** Whether a dynamic config of this broker has a placeholder. */
    public boolean hasPlaceholders() {
        return broker.values().stream().anyMatch(Placeholders::occurIn);
    }

    /** Why a new dynamic config of this broker would not restrict access as it is meant to; empty if it would. */
    public Optional<String> ignoredRestriction(String name, String value) {
        return new IgnoredRestrictions(node.listeners(),
                node.get(ListenerKeys.LISTENER_SECURITY_PROTOCOL_MAP))
                .atRunTime(name, value.strip(),
                        listener -> listenerOverride(listener, SecurityKeys.SSL_CLIENT_AUTH).isPresent());
    }

    /** Refuses a class in a dynamic config that an earlier version accepted and ignored, unless the file overrules it. */
    public void requireLoadableClasses() throws ConfigException {
        for (Map.Entry<String, String> each : broker.entrySet()) {
            Optional<ConfigKey<?>> unloadable = DynamicConfigKeys.BROKER.find(each.getKey())
                    .filter(key -> key.type().kafkaType() == KafkaType.CLASS && !node.values().isSet(key)
                            && (key.parse(each.getValue()) instanceof Parsed.Bad<?>
                                    || isPrincipalPlugin(key, each.getValue())));
            if (unloadable.isPresent())
                throw new ConfigException(List.of(("The dynamic config %s names the class %s, which cannot be"
                        + " loaded. To start without it, set %s=%s in the node's file; then delete the dynamic config.")
                        .formatted(ConfigKey.quote(each.getKey()), ConfigKey.quote(each.getValue()),
                                unloadable.get(), unloadable.get().describeDefault())));
        }
    }

    /** A principal builder is loaded only from the file. */
    private static boolean isPrincipalPlugin(ConfigKey<?> key, String text) {
        return key.equals(SecurityKeys.PRINCIPAL_BUILDER_CLASS) && !text.isBlank()
                && !text.strip().equals(key.describeDefault());
    }

    /** The current value. */
    public <T> T currentValue(ConfigKey<T> key) {
        return dynamicValue(key).orElseGet(() -> node.get(key));
    }

    /** The dynamic value of this broker, or else of all brokers. */
    public <T> Optional<T> dynamicValue(ConfigKey<T> key) {
        if (key.scope() == Scope.FILE || key.scope() == Scope.LISTENER)
            return Optional.empty();
        Optional<T> own = ReplicationKeys.isClusterWide(key.name()) ? Optional.empty()
                : key.valueIn(broker::get);
        return own.isPresent() ? own : key.valueIn(cluster::get);
    }

    /** The current value that is set for one listener; empty where none is. */
    public <T> Optional<T> listenerOverride(String listener, ConfigKey<T> key) {
        return forListeners.find(listener, key).or(() -> node.overrides().find(listener, key));
    }

    /** The current value that is set for one SASL mechanism of a listener; empty where none is. */
    public <T> Optional<T> listenerOverride(String listener, String mechanism, ConfigKey<T> key) {
        return forListeners.find(listener, mechanism, key)
                .or(() -> node.overrides().find(listener, mechanism, key));
    }

    /** The node's file, for what cannot be changed at run time. */
    public NodeConfig file() {
        return node;
    }

    /** Whether the dynamic values are the same as in another config of the same node. */
    public boolean hasSameValues(DynamicBrokerConfig other) {
        return broker.equals(other.broker) && cluster.equals(other.cluster);
    }

    /** A warning that lists the dynamic configs without effect; empty where there are none. */
    public Optional<String> ineffectiveKeysWarning() {
        TreeSet<String> names = new TreeSet<>();
        broker.keySet().stream()
                .filter(name -> !isFollowed(name) || ReplicationKeys.isClusterWide(name))
                .forEach(names::add);
        cluster.keySet().stream().filter(name -> !isFollowed(name)).forEach(names::add);
        if (names.isEmpty())
            return Optional.empty();
        String shown = names.stream().limit(MAX_NAMED).map(ConfigKey::quote)
                .collect(Collectors.joining(", "));
        int more = names.size() - MAX_NAMED;
        return Optional.of("These dynamic broker configs have no effect: " + shown
                + (more > 0 ? ", and " + more + " more." : "."));
    }

    private static boolean isFollowed(String name) {
        return DynamicConfigKeys.BROKER.find(name).filter(
                key -> key.status() == Status.SERVED && !key.isServedFromFile()
                        && DynamicConfigKeys.BROKER.notDynamicReason(name, key).isEmpty())
                .isPresent();
    }
}
