package io.tidemark.cli.cluster;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.ClusterClient.ClientPurpose;
import io.tidemark.common.admin.cluster.PropertiesFile;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that name the cluster and the settings for Kafka's clients. */
public class ConnectionOptions {
    private static final String BOOTSTRAP_VARIABLE = "TIDEMARK_BOOTSTRAP";
    private static final String CONFIG_VARIABLE = "TIDEMARK_COMMAND_CONFIG";
    private static final String DEFAULT_BOOTSTRAP = "127.0.0.1:9092";

    private static final String PROFILE_VARIABLE = "TIDEMARK_PROFILE";
    public static final String PROFILE_DESCRIPTION = "A cluster that 'tidemark profiles add' has named (default without -b: $"
            + PROFILE_VARIABLE + ").";
    public static final String SERVERS_DESCRIPTION = "The bootstrap servers (default: $" + BOOTSTRAP_VARIABLE
            + ", else " + DEFAULT_BOOTSTRAP + ").";

    @Option(names = {"-b",
        "--bootstrap-server"}, paramLabel = "HOST:PORT[,..]", description = SERVERS_DESCRIPTION)
    private @Nullable String bootstrapServers;

    @Option(names = "--command-config", paramLabel = "FILE", description = "Properties for Kafka's client, such as its security settings (default without -b: $"
            + CONFIG_VARIABLE + ").")
    private @Nullable Path commandConfig;

    @Option(names = "--profile", paramLabel = "NAME", description = PROFILE_DESCRIPTION)
    private @Nullable String profile;

    /** Returns the options of a command that has other names for them. */
    public static ConnectionOptions of(@Nullable String bootstrapServers, @Nullable Path commandConfig) {
        ConnectionOptions options = new ConnectionOptions();
        options.bootstrapServers = bootstrapServers;
        options.commandConfig = commandConfig;
        return options;
    }

    public ConnectionOptions withProfile(@Nullable String name) {
        profile = name;
        return this;
    }

    /** Connects to the cluster. */
    public ClusterClient connect() throws CommandException {
        return connect(Map.of());
    }

    /** Connects with more settings for Kafka's clients, which take precedence over those of the file. */
    public ClusterClient connect(Map<String, String> moreSettings) throws CommandException {
        return ClusterClient.connect(settings(moreSettings));
    }

    /** Connects for a change, whose request is sent again as late as possible. */
    public ClusterClient connectForChange() throws CommandException {
        return ClusterClient.connect(settings(Map.of()), ClientPurpose.CHANGE);
    }

    /** Connects to controllers, which serve only some requests of the admin client. */
    public ClusterClient connectToControllers(String controllers) throws CommandException {
        Map<String, Object> settings = settings(
                Map.of(AdminClientConfig.BOOTSTRAP_CONTROLLERS_CONFIG, controllers));
        settings.remove(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG);
        return ClusterClient.connect(settings);
    }

    /** Whether the command line has {@code --bootstrap-server}. */
    public boolean namesServers() {
        return bootstrapServers != null;
    }

    /** Returns the settings that {@link #connect(Map)} uses, {@code bootstrap.servers} included. */
    public Map<String, Object> settings(Map<String, String> moreSettings) throws CommandException {
        boolean namesCluster = namesServers()
                || moreSettings.containsKey(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG)
                || moreSettings.containsKey(AdminClientConfig.BOOTSTRAP_CONTROLLERS_CONFIG);
        Map<String, Object> settings = new HashMap<>(fileSettings(namesCluster));
        settings.putAll(moreSettings);
        if (bootstrapServers != null)
            settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers);
        settings.computeIfAbsent(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG,
                _ -> Objects.requireNonNullElse(variable(BOOTSTRAP_VARIABLE), DEFAULT_BOOTSTRAP));
        return settings;
    }

    /** Returns the settings of the file that applies: a profile's, that of the option, or that of the variable. */
    public Map<String, String> fileSettings() throws CommandException {
        return fileSettings(namesServers());
    }

    private Map<String, String> fileSettings(boolean namesCluster) throws CommandException {
        // The default file's credentials must not go to another cluster.
        Path file = profileFile(namesCluster)
                .orElse(commandConfig != null || namesCluster ? commandConfig : defaultConfig());
        return file == null ? Map.of() : PropertiesFile.read(file);
    }

    /** Returns the file of the profile that applies. */
    public Optional<Path> profileFile() throws CommandException {
        return profileFile(namesServers());
    }

    private Optional<Path> profileFile(boolean namesCluster) throws CommandException {
        String name = profile != null || namesCluster ? profile : variable(PROFILE_VARIABLE);
        if (name == null)
            return Optional.empty();
        if (namesCluster || commandConfig != null)
            throw new CommandException("The profile '" + name
                    + "' has its own servers and settings; name either these or a profile");
        if (profile == null && (variable(BOOTSTRAP_VARIABLE) != null || variable(CONFIG_VARIABLE) != null))
            throw new CommandException("It is unclear which cluster is meant: unset %s, or %s and %s"
                    .formatted(PROFILE_VARIABLE, BOOTSTRAP_VARIABLE, CONFIG_VARIABLE));
        return Optional.of(ProfileFiles.require(name));
    }

    private static @Nullable String variable(String name) {
        String value = System.getenv(name);
        return value == null || value.isBlank() ? null : value;
    }

    /** The file of {@code --command-config}; null if there is none. */
    public @Nullable Path commandConfig() {
        return commandConfig;
    }

    private static @Nullable Path defaultConfig() {
        String file = variable(CONFIG_VARIABLE);
        return file == null ? null : Path.of(file);
    }

    /** Reads from a cluster. */
    @FunctionalInterface
    public interface Query<T> {
        T run(ClusterClient client) throws CommandException;
    }

    /** Connects for one query. */
    public <T> T query(Query<T> query) throws CommandException {
        try (ClusterClient client = connect()) {
            return query.run(client);
        }
    }

    /** As {@link #query}, on a client {@linkplain #connectForChange for a change}. */
    public <T> T change(Query<T> change) throws CommandException {
        try (ClusterClient client = connectForChange()) {
            return change.run(client);
        }
    }

    /** As {@link #query}, for a cluster in which some bootstrap servers may hang. */
    public <T> T diagnose(Query<T> query) throws CommandException {
        try (ClusterClient client = ClusterClient.connect(settings(Map.of()), ClientPurpose.DIAGNOSIS)) {
            return query.run(client);
        }
    }
}
