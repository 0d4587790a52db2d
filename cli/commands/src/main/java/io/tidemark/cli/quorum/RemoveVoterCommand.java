package io.tidemark.cli.quorum;

import io.tidemark.cli.CommandException;
import io.tidemark.cli.cluster.ClusterClient;
import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.quorum.QuorumState.Member;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Takes the vote of a controller away, which may be running or lost. */
@Command(name = "remove", description = "Takes the vote of a controller away. The controller may be running or lost. Refused if the other voters could "
        + "decide nothing without it.", footer = {"", "Example:", "  tidemark quorum remove 3"})
final class RemoveVoterCommand extends ConnectingCommand {
    @Parameters(paramLabel = "N", description = "The controller's node.id.")
    private int id;

    @Option(names = "--dry-run", description = "Check whether it can be removed, and say what that means; change nothing.")
    private boolean isDryRun;

    @Override
    public Integer call() throws CommandException {
        int voters;
        try (ClusterClient client = options.connect()) {
            QuorumState quorum = QuorumCommand.read(client);
            Member voter = quorum.voter(id).orElseThrow(() -> new CommandException(
                    "Controller " + id + " has no vote; 'tidemark quorum describe' shows who has"));
            quorum.requireMajorityWithout(voter);
            voters = quorum.voters().size() - 1;
            if (!isDryRun)
                client.await(client.admin().removeRaftVoter(id, voter.directoryId()).all());
        }
        spec.commandLine().getOut().println("%s the vote of controller %d: %s".formatted(
                isDryRun ? "This would remove" : "Removed", id, QuorumState.tolerance(voters)));
        return 0;
    }
}
