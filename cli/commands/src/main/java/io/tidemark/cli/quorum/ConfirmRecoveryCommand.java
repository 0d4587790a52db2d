package io.tidemark.cli.quorum;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.NodeStatusResult;
import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.RecoveryPart;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigResource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Ends the time after a recovery of the quorum in which nothing is deleted. */
@Command(name = "confirm", description = "Confirms the metadata after 'tidemark quorum recover', so that retention and "
        + "compaction resume. Requires --yes.", footer = {"", "Example:", "  tidemark quorum confirm --yes"})
final class ConfirmRecoveryCommand extends ConnectingCommand {
    private static final ConfigResource ALL_BROKERS = new ConfigResource(ConfigResource.Type.BROKER, "");

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final String EFFECT = "retention, compaction and the expiry of offsets resume with the present configs";

    @Option(names = "--dry-run", description = "Show whether a recovery is unconfirmed; change nothing.")
    private boolean isDryRun;

    @Option(names = "--yes", description = "Confirm that topics, configs and ACLs are as they should be.")
    private boolean isSure;

    @Override
    public Integer call() throws CommandException {
        try (ClusterClient client = options.connectForChange()) {
            if (!isUnconfirmed(client))
                out().println("There is no unconfirmed recovery");
            else if (isDryRun)
                out().println("This would confirm the recovery: " + EFFECT);
            else
                confirm(client);
        }
        return 0;
    }

    private static boolean isUnconfirmed(ClusterClient client) throws CommandException {
        List<NodeStatusResult> answers = client.nodeStatusClient()
                .ask(client.brokers(), NodeStatusRequest.newBuilder().setIncludeCluster(true).build(),
                        TIMEOUT)
                .values().stream().filter(NodeStatusResult.Answered.class::isInstance).toList();
        if (answers.isEmpty())
            throw new CommandException("No broker has reported its status; check 'tidemark cluster status'");
        return answers.stream().anyMatch(each -> each.part(RecoveryPart.class).getRecoveryUnconfirmed());
    }

    private void confirm(ClusterClient client) throws CommandException {
        if (!isSure)
            throw new CommandException("Nothing was confirmed: " + EFFECT
                    + ", and delete records permanently; check those configs, and add --yes");
        client.alterConfigs(ALL_BROKERS, Map.of(), List.of(QuorumRecovery.UNCONFIRMED_CONFIG), false);
        out().println("Confirmed the recovery: " + EFFECT);
    }
}
