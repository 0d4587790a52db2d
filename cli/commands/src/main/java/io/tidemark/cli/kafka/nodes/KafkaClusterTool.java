package io.tidemark.cli.kafka.nodes;

import io.tidemark.cli.CommandGroup;
import io.tidemark.cli.ConsoleCommand;
import io.tidemark.cli.cluster.ConnectionOptions;
import io.tidemark.cli.kafka.KafkaTable;
import io.tidemark.cli.kafka.OptionRules;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ApiVersionsClient;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.text.ConsoleText;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.common.Node;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The tool {@code kafka-cluster.sh}; its options follow the subcommand. */
@Command(name = "kafka-cluster.sh", description = "Shows the cluster's id and nodes, and unregisters nodes, with the options and the output of Kafka's tool.", subcommands = {
    KafkaClusterTool.PrintId.class, KafkaClusterTool.ListEndpoints.class,
    KafkaClusterTool.ListApiVersions.class, KafkaClusterTool.UnregisterBrokerId.class,
    KafkaClusterTool.UnregisterControllerId.class}, footer = {
        "", "Example:", "  kafka-cluster.sh cluster-id --bootstrap-server 127.0.0.1:9092"})
public final class KafkaClusterTool extends CommandGroup {
    private static final int COLUMN_WIDTH = 10;

    @Command(name = "cluster-id", description = "Prints the cluster's id.")
    static final class PrintId extends ClusterToolAction {
        @Override
        void run(ClusterClient client) throws CommandException {
            out().println(ConsoleText.sanitize("Cluster ID: " + client.clusterId()));
        }
    }

    @Command(name = "list-endpoints", description = "Lists the addresses of the brokers or controllers.")
    static final class ListEndpoints extends ClusterToolAction {
        @Option(names = "--include-fenced-brokers", description = "Also list brokers that are fenced.")
        private boolean withFenced;

        @Override
        void run(ClusterClient client) throws CommandException {
            Collection<Node> nodes = client.await(client.admin()
                    .describeCluster(new DescribeClusterOptions().includeFencedBrokers(withFenced)).nodes());
            int rackWidth = nodes.stream().anyMatch(Node::hasRack) ? 0 : COLUMN_WIDTH;
            KafkaTable<Node> table = new KafkaTable<Node>().column("ID", COLUMN_WIDTH, Node::id)
                    .column("HOST", 0, Node::host)
                    .column("PORT", COLUMN_WIDTH, Node::port)
                    .column("RACK", rackWidth, node -> String.valueOf(node.rack()));
            if (!client.usesControllers())
                table.column("STATE", COLUMN_WIDTH, node -> node.isFenced() ? "fenced" : "unfenced");
            table.column("ENDPOINT_TYPE", 0, _ -> client.usesControllers() ? "controller" : "broker");
            table.print(out(), nodes);
        }
    }

    @Command(name = "api-versions", description = "Lists the APIs of each broker or controller.")
    static final class ListApiVersions extends ClusterToolAction {
        @Override
        void run(ClusterClient client) throws CommandException {
            try (ApiVersionsClient versions = new ApiVersionsClient(settings())) {
                client.brokers().stream().sorted(Comparator.comparingInt(Node::id)).map(versions::describe)
                        .forEach(out()::println);
            }
        }
    }

    @Command(name = "unregister", description = "Unregisters a broker.")
    static final class UnregisterBrokerId extends ClusterToolAction {
        @Option(names = {"-i",
            "--id"}, paramLabel = "N", required = true, description = "The broker's node.id.")
        private int id;

        @Override
        void run(ClusterClient client) throws CommandException {
            client.await(client.admin().unregisterBroker(id).all());
            out().println("Broker " + id + " is no longer registered.");
        }
    }

    @Command(name = "unregister-controller", description = "Unregisters a controller that is no voter.")
    static final class UnregisterControllerId extends ClusterToolAction {
        @Option(names = {"-i",
            "--id"}, paramLabel = "N", required = true, description = "The controller's node.id.")
        private int id;

        @Override
        void run(ClusterClient client) throws CommandException {
            client.await(client.admin().unregisterController(id).all());
            out().println("Controller " + id + " is no longer registered.");
        }
    }

    /** A subcommand of {@code kafka-cluster.sh}, the only tool that has these short options. */
    abstract static class ClusterToolAction extends ConsoleCommand {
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
}
