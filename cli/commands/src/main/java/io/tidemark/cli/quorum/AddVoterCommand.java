package io.tidemark.cli.quorum;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.PropertiesFile;
import io.tidemark.common.config.Listener;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfig.Role;
import io.tidemark.common.config.Voter;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.apache.kafka.clients.admin.AddRaftVoterOptions;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.common.Uuid;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Gives a running controller a vote. */
@Command(name = "add", description = "Adds a running controller to the voters. Run it on the controller's machine, since "
        + "its address and directory id are read from its files.", footer = {"", "Example:",
            "  tidemark quorum add --config config/server.properties -b 127.0.0.1:9092"})
final class AddVoterCommand extends ConnectingCommand {
    @Option(names = "--config", required = true, paramLabel = "FILE", description = "The controller's own server.properties.")
    private Path file;

    @Option(names = "--dry-run", description = "Validate and show the effect on the quorum; change nothing.")
    private boolean isDryRun;

    @Override
    public Integer call() throws CommandException {
        ControllerFile controller = ControllerFile.read(file);
        int id = controller.voter().nodeId();
        int voters;
        try (ClusterClient client = options.connectForChange()) {
            QuorumState quorum = QuorumCommand.read(client);
            if (quorum.voter(id).isPresent())
                throw new CommandException(
                        "Controller " + id + " is already a voter; 'tidemark quorum remove " + id
                                + "' removes it");
            voters = quorum.voters().size() + 1;
            if (!isDryRun)
                client.await(
                        client.admin()
                                .addRaftVoter(id, controller.directoryId(), Set.of(endpoint(controller)),
                                        new AddRaftVoterOptions().setClusterId(controller.clusterId()))
                                .all());
        }
        out().println("%s controller %d at %s:%d: %s".formatted(
                isDryRun ? "This would add" : "Added", id, controller.voter().host(),
                controller.voter().port(), QuorumState.tolerance(voters)));
        return 0;
    }

    private static RaftVoterEndpoint endpoint(ControllerFile controller) {
        return new RaftVoterEndpoint(controller.listener(), controller.voter().host(),
                controller.voter().port());
    }

    /**
     * What the files of a controller say about it. The cluster does not know that before the controller votes.
     *
     * @param voter its node id, and where other controllers reach it
     * @param listener the name of that listener
     * @param directoryId the id of the directory with its metadata log
     * @param clusterId the cluster that it follows; empty before it has found one
     */
    private record ControllerFile(Voter voter, String listener, Uuid directoryId,
            Optional<String> clusterId) {
        private static final String META_PROPERTIES = "meta.properties";

        /** Reads a {@code server.properties}, and the {@code meta.properties} of the directory that it names. */
        static ControllerFile read(Path file) throws CommandException {
            NodeConfig config = PropertiesFile.readNode(file);
            if (!config.roles().contains(Role.CONTROLLER))
                throw new CommandException(
                        "Node " + config.nodeId()
                                + " is not a controller; add 'controller' to process.roles in "
                                + file + ", and start it again");
            Properties meta = readMeta(config.metadataLogDir().resolve(META_PROPERTIES), config.nodeId());
            Listener listener = config.listeners().ofControllers().getFirst();
            return new ControllerFile(config.asVoter(), listener.name(), directoryId(meta, config),
                    Optional.ofNullable(meta.getProperty("cluster.id")));
        }

        private static Properties readMeta(Path file, int nodeId) throws CommandException {
            Properties meta = new Properties();
            try {
                meta.putAll(PropertiesFile.read(file));
                return meta;
            } catch (CommandException e) {
                throw new CommandException(
                        "%s cannot be read; start node %d once, and run this on its machine, in the folder "
                                .formatted(file.toAbsolutePath(), nodeId) + "where it was started",
                        e);
            }
        }

        private static Uuid directoryId(Properties meta, NodeConfig config) throws CommandException {
            try {
                return Uuid.fromString(meta.getProperty("directory.id", ""));
            } catch (IllegalArgumentException e) {
                throw new CommandException("%s has no directory.id; start node %d once"
                        .formatted(config.metadataLogDir().resolve(META_PROPERTIES), config.nodeId()), e);
            }
        }
    }
}
