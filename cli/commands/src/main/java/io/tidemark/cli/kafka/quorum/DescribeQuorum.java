package io.tidemark.cli.kafka.quorum;

import io.tidemark.cli.ConsoleCommand;
import io.tidemark.cli.kafka.OptionRules;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.port.Clock;
import io.tidemark.common.system.SystemClock;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.QuorumInfo.ReplicaState;
import org.apache.kafka.common.Uuid;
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
                report.printStatus(clusterClient.clusterId(), out());
        }
        return 0;
    }

    /**
     * Prints the quorum in the two formats of Kafka's tool: a field a line, and a table whose columns end with a tab.
     *
     * @param clock the time from which {@code --human-readable} counts
     */
    private record QuorumReport(QuorumInfo quorum, Clock clock) {
        private static final List<String> HEADINGS = List.of("NodeId", "DirectoryId", "LogEndOffset", "Lag",
                "LastFetchTimestamp", "LastCaughtUpTimestamp", "Status");

        void printStatus(String clusterId, PrintWriter out) throws CommandException {
            ReplicaState leader = leader();
            ReplicaState last = quorum.voters().stream()
                    .min(Comparator.comparingLong(ReplicaState::logEndOffset))
                    .orElse(leader);
            out.println("ClusterId:              " + clusterId);
            out.println("LeaderId:               " + quorum.leaderId());
            out.println("LeaderEpoch:            " + quorum.leaderEpoch());
            out.println("HighWatermark:          " + quorum.highWatermark());
            out.println("MaxFollowerLag:         " + (leader.logEndOffset() - last.logEndOffset()));
            out.println("MaxFollowerLagTimeMs:   " + lagMs(leader, last));
            out.println("CurrentVoters:          " + nodes(quorum.voters()));
            out.println("CurrentObservers:       " + nodes(quorum.observers()));
        }

        private ReplicaState leader() throws CommandException {
            return quorum.voters().stream().filter(each -> each.replicaId() == quorum.leaderId()).findFirst()
                    .orElseThrow(() -> new CommandException(
                            "There is no active controller; check that a majority of the controllers is running"));
        }

        /** How long ago the last voter had what the leader has now; -1 if it is not known. */
        private static long lagMs(ReplicaState leader, ReplicaState last) {
            if (leader.replicaId() == last.replicaId())
                return 0;
            OptionalLong leaderMs = leader.lastCaughtUpTimestamp();
            OptionalLong lastMs = last.lastCaughtUpTimestamp();
            return leaderMs.isPresent() && lastMs.isPresent() ? leaderMs.getAsLong() - lastMs.getAsLong()
                    : -1;
        }

        private String nodes(List<ReplicaState> replicas) {
            return replicas.stream().map(this::node).collect(Collectors.joining(", ", "[", "]"));
        }

        private String node(ReplicaState replica) {
            QuorumInfo.Node node = quorum.nodes().get(replica.replicaId());
            Uuid directoryId = replica.replicaDirectoryId();
            String endpoints = node == null || node.endpoints().isEmpty() ? ""
                    : node.endpoints().stream().map(endpoint -> "\"" + endpoint + "\"")
                            .collect(Collectors.joining(", ", ", \"endpoints\": [", "]"));
            return "{\"id\": " + replica.replicaId() + ", \"directoryId\": "
                    + (directoryId.equals(Uuid.ZERO_UUID) ? "null" : "\"" + directoryId + "\"") + endpoints
                    + "}";
        }

        void printReplication(boolean humanReadable, PrintWriter out) throws CommandException {
            ReplicaState leader = leader();
            List<List<String>> rows = new ArrayList<>(List.of(HEADINGS));
            rows.add(row(leader, leader, "Leader", humanReadable));
            quorum.voters().stream().filter(each -> each.replicaId() != leader.replicaId())
                    .forEach(each -> rows.add(row(leader, each, "Follower", humanReadable)));
            quorum.observers().forEach(each -> rows.add(row(leader, each, "Observer", humanReadable)));
            for (List<String> row : rows) {
                for (int column = 0; column < row.size(); column++) {
                    int index = column;
                    int width = rows.stream().mapToInt(each -> each.get(index).length()).max().orElse(0);
                    out.print(row.get(column) + " ".repeat(width - row.get(column).length()) + "\t");
                }
                out.println();
            }
        }

        private List<String> row(ReplicaState leader, ReplicaState replica, String status,
                boolean humanReadable) {
            return List.of(Integer.toString(replica.replicaId()), replica.replicaDirectoryId().toString(),
                    Long.toString(replica.logEndOffset()),
                    Long.toString(leader.logEndOffset() - replica.logEndOffset()),
                    time(replica.lastFetchTimestamp(), humanReadable),
                    time(replica.lastCaughtUpTimestamp(), humanReadable), status);
        }

        private String time(OptionalLong timestampMs, boolean humanReadable) {
            if (timestampMs.isEmpty())
                return "-1";
            return humanReadable ? Math.max(0, clock.wallMs() - timestampMs.getAsLong()) + " ms ago"
                    : Long.toString(timestampMs.getAsLong());
        }
    }
}
