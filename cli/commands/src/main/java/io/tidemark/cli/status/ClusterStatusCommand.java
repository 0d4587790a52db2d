package io.tidemark.cli.status;

import io.tidemark.cli.Colour;
import io.tidemark.cli.Converters;
import io.tidemark.cli.cluster.ClusterWait;
import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.health.ClusterDiagnosis;
import io.tidemark.common.admin.health.HealthFinding;
import io.tidemark.common.admin.health.ObservedCluster;
import io.tidemark.common.admin.health.ObservedDirectory;
import io.tidemark.common.admin.health.ObservedNode;
import io.tidemark.common.admin.health.ObservedQuorum;
import io.tidemark.common.admin.health.ObservedQuorum.Led;
import io.tidemark.common.admin.health.ObservedQuorum.Lost;
import io.tidemark.common.admin.health.ObservedQuorum.Member;
import io.tidemark.common.admin.health.ObservedQuorum.Unknown;
import io.tidemark.common.admin.health.RackDiagnosis;
import io.tidemark.common.admin.health.read.ClusterReader;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.JsonLines.Inline;
import io.tidemark.common.admin.text.Table;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.status.NodeStatusResponse;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows nodes, controllers and partitions, and what is wrong with them. */
@Command(name = "status", description = "Shows nodes, controllers and partitions, and the cause and remedy of each problem. "
        + "Exits with 0 if the cluster is healthy, with 1 if not.", footer = {"", "Example:",
            "  tidemark cluster status"})
final class ClusterStatusCommand extends ConnectingCommand {
    @Option(names = "--json", description = "One JSON object.")
    private boolean json;

    @Option(names = "--wait", paramLabel = "TIME", converter = Converters.ToDuration.class, description = "Wait up to this long, such as 60s, until the cluster is healthy.")
    private Duration patience = Duration.ZERO;

    @Override
    public Integer call() throws CommandException {
        ObservedCluster cluster = ClusterWait.until(
                () -> options.diagnose(client -> new ClusterReader(client).readAll()),
                ClusterStatusCommand::firstProblem, patience, err());
        ClusterDiagnosis diagnosis = ClusterDiagnosis.of(cluster);
        List<HealthFinding> findings = diagnosis.findings();
        if (json)
            new JsonLines(out()).write(StatusJson.of(cluster, diagnosis, findings));
        else
            new StatusText(cluster, diagnosis, findings).print(out());
        return HealthFinding.isWell(findings) ? 0 : 1;
    }

    private static Optional<String> firstProblem(ObservedCluster cluster) {
        List<HealthFinding> findings = ClusterDiagnosis.of(cluster).findings();
        return HealthFinding.isWell(findings) ? Optional.empty() : Optional.of(findings.getFirst().problem());
    }

    /** Prints the cluster's status for people: the nodes, the controllers, the partitions, then what is wrong. */
    private record StatusText(ObservedCluster cluster, ClusterDiagnosis diagnosis,
            List<HealthFinding> findings) {
        void print(PrintWriter out) {
            out.println("Cluster " + ConsoleText.sanitize(cluster.clusterId())
                    + (cluster.quorum() instanceof Lost(Long silentMs, _) ? ", as it was "
                            + (silentMs == null ? "at an earlier time" : Wording.duration(silentMs) + " ago")
                            : ""));
            printNodes(out);
            out.println("Controllers: " + ConsoleText.sanitize(diagnosis.controllerSummary()));
            out.println("Partitions:  " + diagnosis.partitionSummary());
            diagnosis.racks()
                    .ifPresent(racks -> out.println("Racks:       " + ConsoleText.sanitize(racks.summary())));
            if (!cluster.cordoned().isEmpty())
                out.println("Cordoned:    " + Wording.named("broker", cluster.cordoned()));
            cluster.automaticBalance()
                    .ifPresent(doing -> out.println("Balance:     " + ConsoleText.sanitize(doing)));
            FindingOutput.print(findings, out);
            cluster.unread().forEach(each -> out.println("unknown   " + ConsoleText.sanitize(each)));
            boolean isWell = HealthFinding.isWell(findings);
            out.println(isWell ? Colour.GOOD.paint("The cluster is healthy.")
                    : Colour.BAD.paint("The cluster is not healthy."));
        }

        private void printNodes(PrintWriter out) {
            Map<Integer, String> controllers = controllerAddresses();
            Table table = new Table("NODE", "ADDRESS", "ROLE", "STATE", "VERSION", "UPTIME", "DISK USED",
                    "FREE");
            for (ObservedNode node : cluster.nodes()) {
                NodeStatusResponse status = node.status();
                table.row(node.id(), node.address(),
                        controllers.containsKey(node.id()) ? "broker, controller" : "broker",
                        diagnosis.brokers().get(node.id()).condition(),
                        status == null ? null : status.getVersion(),
                        status == null ? null : Wording.duration(status.getUptimeMs()), used(node),
                        free(node));
            }
            Set<Integer> brokers = cluster.nodes().stream().map(ObservedNode::id).collect(Collectors.toSet());
            controllers.forEach((id, address) -> {
                if (!brokers.contains(id))
                    table.row(id, address, "controller", controllerState(id), null, null, null, null);
            });
            table.print(out, "  ");
        }

        private Map<Integer, String> controllerAddresses() {
            Map<Integer, String> addresses = new TreeMap<>();
            switch (cluster.quorum()) {
                case Led led -> led.voters().forEach(each -> addresses.put(each.id(), each.address()));
                case Lost lost -> lost.voters().forEach(id -> addresses.put(id, ""));
                case Unknown _ -> addresses.clear();
            }
            return addresses;
        }

        private String controllerState(int id) {
            return cluster.quorum() instanceof Led led
                    && led.inContact().stream().anyMatch(each -> each.id() == id) ? "in contact" : "silent";
        }

        /** The used share of the fullest volume. */
        private static @Nullable String used(ObservedNode node) {
            return node.directories().stream()
                    .filter(each -> each.totalBytes() > 0 && each.usableBytes() >= 0)
                    .mapToLong(each -> 100 - 100 * each.usableBytes() / each.totalBytes()).max().stream()
                    .mapToObj(each -> each + "%").findFirst().orElse(null);
        }

        private static @Nullable String free(ObservedNode node) {
            return node.directories().stream().mapToLong(ObservedDirectory::usableBytes)
                    .filter(each -> each >= 0)
                    .min()
                    .stream().mapToObj(Wording::bytes).findFirst().orElse(null);
        }
    }

    /** The cluster's status in JSON. */
    record StatusJson(String cluster, boolean well, boolean metadataIsOld, List<NodeJson> nodes,
            Record controllers, PartitionCounts partitions, Optional<String> automaticBalance,
            List<Record> findings, List<String> unread, List<Integer> cordoned, Optional<RacksJson> racks) {
        record RacksJson(boolean survivesAnyLoss, List<RackDiagnosis.RackLoss> losses,
                List<Integer> separateControllers) {}

        record NodeJson(int node, @Nullable String address, String state, @Nullable String version,
                @Nullable Long uptimeMs, List<Directory> directories) {}

        record Directory(String path, @Nullable Long totalBytes, @Nullable Long usableBytes,
                @Nullable String failure) {}

        record PartitionCounts(int count, @Inline Map<String, Integer> byCondition) {}

        static StatusJson of(ObservedCluster cluster, ClusterDiagnosis diagnosis,
                List<HealthFinding> findings) {
            Map<String, Integer> byCondition = new LinkedHashMap<>();
            diagnosis.partitionCounts()
                    .forEach((condition, count) -> byCondition.put(condition.code(), count));
            return new StatusJson(cluster.clusterId(), HealthFinding.isWell(findings),
                    cluster.isMetadataOld(),
                    cluster.nodes().stream().map(each -> node(each, diagnosis)).toList(),
                    controllers(cluster.quorum(), diagnosis),
                    new PartitionCounts(cluster.partitionCount(), byCondition), cluster.automaticBalance(),
                    findings.stream().map(FindingOutput::json).toList(), cluster.unread(),
                    cluster.cordoned(),
                    diagnosis.racks().map(each -> new RacksJson(each.survivesAnyLoss(), each.losses(),
                            each.separateControllers())));
        }

        private static NodeJson node(ObservedNode node, ClusterDiagnosis diagnosis) {
            NodeStatusResponse status = node.status();
            List<Directory> directories = node.directories().stream()
                    .map(each -> new Directory(each.path(),
                            each.totalBytes() < 0 ? null : (Long) each.totalBytes(),
                            each.usableBytes() < 0 ? null : (Long) each.usableBytes(), each.failure()))
                    .toList();
            return new NodeJson(node.id(), node.address(),
                    diagnosis.brokers().get(node.id()).condition().toString(),
                    status == null ? null : status.getVersion(),
                    status == null ? null : (Long) status.getUptimeMs(), directories);
        }

        private static Record controllers(ObservedQuorum quorum, ClusterDiagnosis diagnosis) {
            record WithMajority(boolean majority, int active, long mayFail, List<Record> voters,
                    List<Record> observers) {}
            record WithoutMajority(boolean majority, @Nullable Long silentMs, List<Integer> voterIds) {}
            record NotKnown(String unknownBecause) {}
            return switch (quorum) {
                case Led led -> new WithMajority(true, led.leaderId(), diagnosis.controllersThatMayFail(led),
                        members(led.voters()), members(led.observers()));
                case Lost(Long silentMs, List<Integer> voters) ->
                    new WithoutMajority(false, silentMs, voters);
                case Unknown(String reason, _) -> new NotKnown(reason);
            };
        }

        private static List<Record> members(List<Member> members) {
            record Replica(int node, @Nullable String address, long lag, boolean inContact,
                    @Nullable Long silentMs) {}
            return members.stream().<Record>map(each -> new Replica(each.id(), each.address(), each.lag(),
                    each.isInContact(), each.silentMs())).toList();
        }
    }
}
