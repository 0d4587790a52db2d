package io.tidemark.cli.kafka.quorum;

import io.tidemark.cli.ConsoleCommand;
import io.tidemark.cli.kafka.OptionRules;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.system.SystemClock;
import org.apache.kafka.clients.admin.QuorumInfo;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Shows the state of the quorum. */
@Command(name = "describe", description = "Shows the active controller, or the replication state of each controller and broker.", footer = {
    "", "Example:", "  kafka-metadata-quorum.sh describe --replication --human-readable"})
@SuppressWarnings("UnusedVariable") // OptionRules reads options without a value by their names.
final class DescribeQuorum extends ConsoleCommand {
    @ParentCommand
    private KafkaMetadataQuorum tool;

    @Option(names = "--status", description = "The active controller, the voters and the largest lag.")
    private boolean status;

    @Option(names = "--replication", description = "The position of each node in the metadata log.")
    private boolean replication;

    @Option(names = "--human-readable", description = "With --replication: how long ago, instead of timestamps.")
    private boolean humanReadable;

    @Override
    public Integer call() throws CommandException {
        OptionRules rules = new OptionRules(spec);
        rules.one("--status", "--replication");
        rules.exclude("--status", "--human-readable");
        try (ClusterClient clusterClient = tool.connect()) {
            QuorumInfo quorum = clusterClient
                    .await(clusterClient.admin().describeMetadataQuorum().quorumInfo());
            QuorumReport report = new QuorumReport(quorum, SystemClock.INSTANCE);
            if (replication)
                report.printReplication(humanReadable, out());
            else
                report.printStatus(clusterClient.await(clusterClient.admin().describeCluster().clusterId()),
                        out());
        }
        return 0;
    }
}
