package io.tidemark.cli.quorum;

import io.tidemark.cli.CommandGroup;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import org.apache.kafka.common.errors.TimeoutException;
import picocli.CommandLine.Command;

/** The parent of the commands about the controllers. */
@Command(name = "quorum", description = "Shows the controller quorum, adds and removes voters, and recovers it.", subcommands = {
    DescribeQuorumCommand.class, AddVoterCommand.class, RemoveVoterCommand.class,
    ConfirmRecoveryCommand.class}, footer = {"", "Example:",
        "  tidemark quorum describe"})
public class QuorumCommand extends CommandGroup {
    /** Reads the state from the active controller. */
    static QuorumState read(ClusterClient client) throws CommandException {
        try {
            return QuorumState.of(client.await(client.admin().describeMetadataQuorum().quorumInfo()));
        } catch (CommandException e) {
            if (e.getCause() instanceof TimeoutException)
                throw new CommandException(
                        "No controller is active, so most voters are stopped or cannot reach each "
                                + "other; start them, and look at their logs. If their disks are lost, see 'tidemark quorum recover'",
                        e.getCause());
            throw e;
        }
    }
}
