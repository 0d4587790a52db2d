package io.tidemark.cli.quorum;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import java.nio.file.Path;
import java.util.Set;
import org.apache.kafka.clients.admin.AddRaftVoterOptions;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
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
                controller.voter().port(),
                QuorumState.tolerance(voters)));
        return 0;
    }

    private static RaftVoterEndpoint endpoint(ControllerFile controller) {
        return new RaftVoterEndpoint(controller.listener(), controller.voter().host(),
                controller.voter().port());
    }
}
