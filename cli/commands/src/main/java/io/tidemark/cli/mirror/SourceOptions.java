package io.tidemark.cli.mirror;

import io.tidemark.cli.cluster.ConnectionOptions;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.PropertiesFile;
import io.tidemark.common.metadata.record.ConfigEntry;
import io.tidemark.common.metadata.record.MirrorChanged;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.CommonClientConfigs;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The source's address and credentials. They are only set together, so that stored ones never reach a new address. */
final class SourceOptions {
    static final List<Integer> FIELDS = List.of(MirrorChanged.BOOTSTRAP_SERVERS_FIELD_NUMBER,
            MirrorChanged.CLIENT_CONFIGS_FIELD_NUMBER);

    @Option(names = "--from", required = true, paramLabel = "HOST:PORT[,..]", description = "Brokers of the source, as this cluster's nodes reach them.")
    private String servers;

    @Option(names = "--command-config", paramLabel = "FILE", description = "Client properties for the source. This cluster stores their TLS and SASL settings.")
    private @Nullable Path file;

    MirrorChanged applyTo(MirrorChanged definition) throws CommandException {
        MirrorChanged.Builder changed = definition.toBuilder().clearBootstrapServers()
                .addAllBootstrapServers(addresses(servers)).clearClientConfigs();
        PortableSettings.of(properties()).forEach((key, value) -> changed
                .addClientConfigs(ConfigEntry.newBuilder().setKey(key).setValue(value)));
        return changed.build();
    }

    ClusterClient connect() throws CommandException {
        Map<String, String> properties = properties();
        try {
            return ConnectionOptions.of(servers, null).connect(properties);
        } catch (CommandException e) {
            throw new CommandException(String.valueOf(e.getMessage()).replace("--bootstrap-server", "--from"),
                    e);
        }
    }

    private Map<String, String> properties() throws CommandException {
        Map<String, String> properties = file == null ? Map.of() : PropertiesFile.read(file);
        String named = properties.getOrDefault(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, servers);
        if (Collections.disjoint(addresses(named), addresses(servers)))
            throw new CommandException(
                    ("%s has the bootstrap.servers %s, so its credentials are not sent to %s; --command-config"
                            + " takes the source's file, and --target-config this cluster's. If the file is the source's, give"
                            + " --from one of its addresses").formatted(file, named, servers));
        return properties;
    }

    private static List<String> addresses(String list) {
        return Stream.of(list.split(",", -1)).map(String::strip).toList();
    }
}
