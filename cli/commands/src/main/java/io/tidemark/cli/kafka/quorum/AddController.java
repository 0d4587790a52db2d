package io.tidemark.cli.kafka.quorum;

import io.tidemark.cli.ConsoleCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.PropertiesFile;
import io.tidemark.common.config.Listener;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.Voter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.common.Uuid;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Gives a controller that follows the metadata log a vote. */
@Command(name = "add-controller", description = "Adds a running controller to the voters. Run it on the controller's machine, in the "
        + "directory where the controller was started; --command-config names the controller's "
        + "server.properties.", footer = {"",
            "Example:", "  kafka-metadata-quorum.sh --command-config server.properties add-controller"})
final class AddController extends ConsoleCommand {
    private static final String META_PROPERTIES = "meta.properties";

    @ParentCommand
    private KafkaMetadataQuorum tool;

    @Option(names = "--dry-run", description = "Show what would change, but change nothing.")
    private boolean dryRun;

    @Override
    public Integer call() throws CommandException {
        NodeConfig config = config();
        Uuid directoryId = directoryId(config.metadataLogDir());
        Set<RaftVoterEndpoint> endpoints = endpoints(config);
        if (!dryRun) {
            try (ClusterClient clusterClient = tool.connectForChange()) {
                clusterClient.await(
                        clusterClient.admin().addRaftVoter(config.nodeId(), directoryId, endpoints).all());
            }
        }
        out().println("%s controller %d with directory id %s and endpoints: %s".formatted(
                dryRun ? "DRY RUN of adding" : "Added", config.nodeId(), directoryId,
                endpoints.stream().map(RaftVoterEndpoint::toString)
                        .collect(Collectors.joining(", "))));
        return 0;
    }

    private NodeConfig config() throws CommandException {
        Path file = tool.options().commandConfig();
        if (file == null)
            throw new CommandException(
                    "--command-config before add-controller must name the server.properties of the "
                            + "controller to add");
        NodeConfig config = PropertiesFile.readNode(file);
        if (!config.roles().contains(NodeConfig.Role.CONTROLLER))
            throw new CommandException(
                    "The node of " + file + " is not a controller; give the file of one that is");
        return config;
    }

    private static Uuid directoryId(Path directory) throws CommandException {
        Path file = directory.resolve(META_PROPERTIES);
        if (!Files.exists(file))
            throw new CommandException("There is no " + file
                    + "; start the controller first, and run this in the folder where it was started");
        String id = PropertiesFile.read(file).get("directory.id");
        if (id == null)
            throw new CommandException(
                    "The file " + file + " has no directory id; start the controller first");
        return Uuid.fromString(id);
    }

    private static Set<RaftVoterEndpoint> endpoints(NodeConfig config) {
        Voter self = config.asVoter();
        return config.listeners().ofControllers().stream().limit(1).map(Listener::name)
                .map(name -> new RaftVoterEndpoint(name, self.host(), self.port()))
                .collect(Collectors.toSet());
    }
}
