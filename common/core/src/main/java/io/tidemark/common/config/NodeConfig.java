package io.tidemark.common.config;

import io.tidemark.common.budget.MemoryBudgets;
import io.tidemark.common.budget.StateKind;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.ConfigValues;
import io.tidemark.common.config.key.DefaultValue;
import io.tidemark.common.config.key.ListenerKeys;
import io.tidemark.common.config.key.ListenerOverrides;
import io.tidemark.common.config.key.LogKeys;
import io.tidemark.common.config.key.MemoryKeys;
import io.tidemark.common.config.key.QuorumKeys;
import io.tidemark.common.config.key.ReplicationKeys;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/** The static configuration of a node: its file, parsed and checked. Immutable; safe on any thread. */
public final class NodeConfig {
    /** A role of {@code process.roles}. */
    public enum Role {
        BROKER, CONTROLLER
    }

    private final ConfigValues values;
    private final Listeners listeners;
    private final List<Voter> voters;
    private final ListenerOverrides overrides;
    private final ConfigProviders providers;

    NodeConfig(ConfigValues values, Listeners listeners, List<Voter> voters, ListenerOverrides overrides,
            ConfigProviders providers) {
        this.values = values;
        this.listeners = listeners;
        this.voters = List.copyOf(voters);
        this.overrides = overrides;
        this.providers = providers;
    }

    /** The value in the file, or else the default. */
    public <T> T get(ConfigKey<T> key) {
        return values.get(key);
    }

    /** The value for one listener, or else the value for all. */
    public <T> T forListener(String listener, ConfigKey<T> key) {
        return overrides.find(listener, key).orElseGet(() -> values.get(key));
    }

    /** The value for one SASL mechanism of a listener, or else for the listener, or else for all. */
    public <T> T forMechanism(String listener, String mechanism, ConfigKey<T> key) {
        return overrides.find(listener, mechanism, key).orElseGet(() -> forListener(listener, key));
    }

    /** Whether the value comes from the file, which may set the key or one that is used instead, or is the default. */
    public ConfigSource source(ConfigKey<?> key) {
        return sourceKey(key).isPresent() ? ConfigSource.STATIC_BROKER_CONFIG : ConfigSource.DEFAULT_CONFIG;
    }

    /** The key in the file that determines the value: this one, or one that is used instead. */
    Optional<ConfigKey<?>> sourceKey(ConfigKey<?> key) {
        if (values.isSet(key))
            return Optional.of(key);
        return key.defaultValue() instanceof DefaultValue.Derived<?> derived
                ? derived.fallbacks().stream().filter(values::isSet).findFirst()
                : Optional.empty();
    }

    public int nodeId() {
        return values.get(ListenerKeys.NODE_ID);
    }

    public Set<Role> roles() {
        EnumSet<Role> roles = EnumSet.noneOf(Role.class);
        for (String role : values.get(ListenerKeys.PROCESS_ROLES))
            roles.add(Role.valueOf(role.toUpperCase(Locale.ROOT)));
        return roles;
    }

    public Listeners listeners() {
        return listeners;
    }

    /** Returns what a listener speaks, bound or not, by the node's map of listeners. */
    public SecurityProtocol protocol(String listener) {
        for (String each : get(ListenerKeys.LISTENER_SECURITY_PROTOCOL_MAP).split(",")) {
            String[] pair = each.strip().split(":", 2);
            if (pair.length == 2 && pair[0].strip().equalsIgnoreCase(listener))
                return SecurityProtocol.forName(pair[1].strip());
        }
        return SecurityProtocol.PLAINTEXT;
    }

    /** The voters of the quorum; empty where the file has bootstrap servers instead. */
    public List<Voter> voters() {
        return voters;
    }

    /** The bootstrap servers of the quorum, not resolved; empty where the voters are known. */
    public List<InetSocketAddress> bootstrapServers() {
        return voters.isEmpty() ? VoterParser.bootstrapServers(values) : List.of();
    }

    /**
     * This controller as a voter, with its address among the voters or the bootstrap servers, or else that of its
     * listener: the address that it advertises.
     */
    public Voter asVoter() {
        return voters.stream().filter(each -> each.nodeId() == nodeId()).findFirst()
                .orElseGet(() -> VoterParser.thisVoter(values, listeners));
    }

    /**
     * The log directories as absolute paths, in the file's order; relative ones are resolved against the working
     * directory.
     */
    public List<Path> logDirs() {
        return values.get(LogKeys.LOG_DIRS).stream().map(each -> Path.of(each).toAbsolutePath()).toList();
    }

    /** The directory of the metadata log, as an absolute path. */
    public Path metadataLogDir() {
        return values.get(QuorumKeys.METADATA_LOG_DIR).map(each -> Path.of(each).toAbsolutePath())
                .orElseGet(() -> logDirs().getFirst());
    }

    /** Whether consumers with a rack are directed to a follower in that rack (KIP-392). */
    public boolean usesRackAwareSelector() {
        return get(ReplicationKeys.REPLICA_SELECTOR_CLASS).filter(ReplicationKeys.RACK_AWARE_SELECTOR::equals)
                .isPresent();
    }

    /** Creates the memory budgets of a node whose heap may grow to a size. */
    public MemoryBudgets newMemoryBudgets(long heapBytes) {
        return new MemoryBudgets(kind -> {
            long configured = get(budgetKey(kind));
            return configured == MemoryKeys.BY_HEAP ? kind.defaultBytes(heapBytes) : configured;
        });
    }

    /** Returns the key for the budget of a kind of state. */
    public static ConfigKey<Long> budgetKey(StateKind kind) {
        return switch (kind) {
            case PARTITIONS -> MemoryKeys.MEMORY_BUDGET_PARTITIONS_BYTES;
            case PRODUCERS -> MemoryKeys.MEMORY_BUDGET_PRODUCERS_BYTES;
            case OFFSETS -> MemoryKeys.MEMORY_BUDGET_OFFSETS_BYTES;
            case GROUPS -> MemoryKeys.MEMORY_BUDGET_GROUPS_BYTES;
            case TRANSACTIONS -> MemoryKeys.MEMORY_BUDGET_TRANSACTIONS_BYTES;
            case SHARES -> MemoryKeys.MEMORY_BUDGET_SHARES_BYTES;
            case SESSIONS -> MemoryKeys.MEMORY_BUDGET_SESSIONS_BYTES;
            case CONNECTIONS -> MemoryKeys.MEMORY_BUDGET_CONNECTIONS_BYTES;
            case SCHEMAS -> MemoryKeys.MEMORY_BUDGET_SCHEMAS_BYTES;
            case SCHEDULES -> MemoryKeys.MEMORY_BUDGET_SCHEDULES_BYTES;
        };
    }

    /**
     * What plug-ins are configured with: all lines of the file as text, also those with unknown names, and the node's
     * id. Blocks on the config providers.
     */
    public Map<String, String> originals() throws ConfigException {
        Map<String, String> originals = providers.resolveFile();
        originals.put(ListenerKeys.NODE_ID.name(), Integer.toString(nodeId()));
        originals.put(ListenerKeys.BROKER_ID.name(), Integer.toString(nodeId()));
        return originals;
    }

    ConfigValues values() {
        return values;
    }

    ConfigProviders providers() {
        return providers;
    }

    ListenerOverrides overrides() {
        return overrides;
    }

    /** The keys that the file sets for single listeners, with their prefix {@code listener.name.NAME.}. */
    public Set<String> listenerOverrideNames() {
        return overrides.names();
    }

    /** The values in the file; secrets are hidden. */
    @Override
    public String toString() {
        return values.toString();
    }
}
