package io.tidemark.cli.kafka.nodes;

import io.tidemark.cli.ConsoleCommand;
import io.tidemark.cli.cluster.ConnectionOptions;
import io.tidemark.cli.kafka.OptionRules;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A subcommand of {@code kafka-cluster.sh}, the only tool that has these short options. */
abstract class ClusterToolAction extends ConsoleCommand {
    @Option(names = {"-b",
        "--bootstrap-server"}, paramLabel = "HOST:PORT[,..]", description = ConnectionOptions.SERVERS_DESCRIPTION)
    private @Nullable String servers;

    @Option(names = {"-c", "--command-config",
        "--config"}, paramLabel = "FILE", description = "Properties for Kafka's client, such as its security settings.")
    private @Nullable Path config;

    @Option(names = {"-C",
        "--bootstrap-controller"}, paramLabel = "HOST:PORT[,..]", description = "Connect to these controllers instead of brokers.")
    private @Nullable String controllers;

    abstract void run(ClusterClient client) throws CommandException;

    @Override
    public final Integer call() throws CommandException {
        try (ClusterClient client = connect()) {
            run(client);
        }
        return 0;
    }

    private ClusterClient connect() throws CommandException {
        OptionRules rules = new OptionRules(spec);
        rules.exclude("--bootstrap-server", "--bootstrap-controller");
        rules.exclude("--include-fenced-brokers", "--bootstrap-controller");
        ConnectionOptions options = ConnectionOptions.of(servers, config);
        return controllers == null ? options.connect() : options.connectToControllers(controllers);
    }

    Map<String, Object> settings() throws CommandException {
        return ConnectionOptions.of(servers, config).settings(Map.of());
    }
}
