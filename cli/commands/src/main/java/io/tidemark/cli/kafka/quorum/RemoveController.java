package io.tidemark.cli.kafka.quorum;

import io.tidemark.cli.ConsoleCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import org.apache.kafka.common.Uuid;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Removes a voter. */
@Command(name = "remove-controller", description = "Removes a controller from the voters; 'describe --replication' shows its directory id.", footer = {
    "", "Example:",
    "  kafka-metadata-quorum.sh remove-controller --controller-id 3 --controller-directory-id ID"})
final class RemoveController extends ConsoleCommand {
    @ParentCommand
    private KafkaMetadataQuorum tool;

    @Option(names = {"--controller-id",
        "-i"}, paramLabel = "N", required = true, description = "The controller's node id.")
    private int controllerId;

    @Option(names = {"--controller-directory-id",
        "-d"}, paramLabel = "ID", required = true, description = "The id of its metadata directory.")
    private String directoryId;

    @Option(names = "--dry-run", description = "Show what would change, but change nothing.")
    private boolean dryRun;

    @Option(names = "--unregister", description = "Has no further effect: a controller that is removed is not registered any more.")
    private boolean unregisters;

    @Override
    public Integer call() throws CommandException {
        Uuid directory = directory();
        if (!dryRun) {
            try (ClusterClient clusterClient = tool.connectForChange()) {
                clusterClient.await(clusterClient.admin().removeRaftVoter(controllerId, directory).all());
            }
        }
        out().println("%s KRaft controller %d with directory id %s"
                .formatted(dryRun ? "DRY RUN of removing" : "Removed", controllerId, directory));
        if (unregisters)
            out().println((dryRun ? "DRY RUN of unregistering" : "Unregistered") + " KRaft controller "
                    + controllerId);
        return 0;
    }

    private Uuid directory() throws CommandException {
        try {
            return Uuid.fromString(directoryId);
        } catch (IllegalArgumentException e) {
            throw new CommandException("'" + directoryId
                    + "' is not a directory id; 'kafka-metadata-quorum.sh describe --replication' shows them",
                    e);
        }
    }
}
