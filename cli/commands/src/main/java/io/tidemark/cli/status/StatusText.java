package io.tidemark.cli.status;

import io.tidemark.cli.show.Colour;
import io.tidemark.common.admin.health.ClusterDiagnosis;
import io.tidemark.common.admin.health.HealthFinding;
import io.tidemark.common.admin.health.ObservedCluster;
import io.tidemark.common.admin.health.ObservedDirectory;
import io.tidemark.common.admin.health.ObservedNode;
import io.tidemark.common.admin.health.ObservedQuorum.Led;
import io.tidemark.common.admin.health.ObservedQuorum.Lost;
import io.tidemark.common.admin.health.ObservedQuorum.Unknown;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.Table;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.status.NodeStatusResponse;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Prints the cluster's status for people: the nodes, the controllers, the partitions, then what is wrong. */
record StatusText(ObservedCluster cluster, ClusterDiagnosis diagnosis, List<HealthFinding> findings) {
    void print(PrintWriter out) {
        out.println("Cluster " + ConsoleText.sanitize(cluster.clusterId())
                + (cluster.quorum() instanceof Lost(Long silentMs, _) ? ", as it was "
                        + (silentMs == null ? "at an earlier time" : Wording.duration(silentMs) + " ago")
                        : ""));
        printNodes(out);
        out.println("Controllers: " + ConsoleText.sanitize(diagnosis.controllerSummary()));
        out.println("Partitions:  " + diagnosis.partitionSummary());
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
        Table table = new Table("NODE", "ADDRESS", "ROLE", "STATE", "VERSION", "UPTIME", "DISK USED", "FREE");
        for (ObservedNode node : cluster.nodes()) {
            NodeStatusResponse status = node.status();
            table.row(node.id(), node.address(),
                    controllers.containsKey(node.id()) ? "broker, controller" : "broker",
                    diagnosis.brokers().get(node.id()).condition(),
                    status == null ? null : status.getVersion(),
                    status == null ? null : Wording.duration(status.getUptimeMs()), used(node), free(node));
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
        return node.directories().stream().filter(each -> each.totalBytes() > 0 && each.usableBytes() >= 0)
                .mapToLong(each -> 100 - 100 * each.usableBytes() / each.totalBytes()).max().stream()
                .mapToObj(each -> each + "%").findFirst().orElse(null);
    }

    private static @Nullable String free(ObservedNode node) {
        return node.directories().stream().mapToLong(ObservedDirectory::usableBytes).filter(each -> each >= 0)
                .min()
                .stream().mapToObj(Wording::bytes).findFirst().orElse(null);
    }
}
