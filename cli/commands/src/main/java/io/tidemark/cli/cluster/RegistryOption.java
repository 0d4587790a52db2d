package io.tidemark.cli.cluster;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.registry.RegistryClient;
import io.tidemark.common.admin.registry.RegistryProperties;
import io.tidemark.common.admin.registry.RegistryTransport;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that names the schema registry. */
public final class RegistryOption {

    private static final String VARIABLE = "TIDEMARK_REGISTRY";

    @Option(names = "--registry", paramLabel = "URL[,..]", description = "The schema registry (default: schema.registry.url of --command-config, else $"
            + VARIABLE + ", else port 8081 of the bootstrap servers).")
    private @Nullable String urls;

    public boolean isGiven() {
        return urls != null;
    }

    /** Creates a client with the settings of the cluster's clients; it connects at its first request. */
    public RegistryClient open(ConnectionOptions cluster) throws CommandException {
        RegistryProperties properties = RegistryProperties.of(cluster.settings(Map.of()));
        return new RegistryClient(new RegistryTransport(properties.addresses(urls, variable(cluster)),
                properties, "--registry", "--command-config"));
    }

    /** Returns whether this option, the settings or the variable name a registry. */
    public boolean isNamed(ConnectionOptions cluster) throws CommandException {
        return RegistryProperties.of(cluster.settings(Map.of())).namedAddresses(urls, variable(cluster))
                .isPresent();
    }

    /** The variable may be meant for another cluster, which must not get a profile's credentials. */
    private static @Nullable String variable(ConnectionOptions cluster) throws CommandException {
        return cluster.profileFile().isPresent() ? null : System.getenv(VARIABLE);
    }
}
