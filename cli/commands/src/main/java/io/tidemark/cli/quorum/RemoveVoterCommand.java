package io.tidemark.cli.quorum;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.quorum.QuorumState.Member;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Takes the vote of a controller away, which may be running or lost. */
@Command(name = "remove", description = "Removes a controller from the voters. It may be running or down. Rejected if the "
        + "remaining voters would have no majority.", footer = {"", "Example:", "  tidemark quorum remove 3"})
final class RemoveVoterCommand extends ConnectingCommand {
    @Parameters(paramLabel = "N", description = "The controller's node.id.")
    private int id;

    @Option(names = "--dry-run", description = "Validate and show the effect on the quorum; change nothing.")
    private boolean isDryRun;

    @Override
    public Integer call() throws CommandException {
        int voters;
        try (ClusterClient client = options.connectForChange()) {
            QuorumState quorum = QuorumCommand.read(client);
            Member voter = quorum.voter(id).orElseThrow(() -> new CommandException(
                    "Controller " + id + " is not a voter; 'tidemark quorum describe' lists the voters"));
            quorum.requireMajorityWithout(voter);
            voters = quorum.voters().size() - 1;
            if (!isDryRun)
                client.await(client.admin().removeRaftVoter(id, voter.directoryId()).all());
        }
        out().println("%s the vote of controller %d: %s".formatted(
                isDryRun ? "This would remove" : "Removed", id, QuorumState.tolerance(voters)));
        return 0;
    }
}
