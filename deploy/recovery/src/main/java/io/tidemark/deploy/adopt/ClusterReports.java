package io.tidemark.deploy.adopt;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.metadata.record.VoterAdded;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/** The reports of one cluster, checked to be those of all its nodes. */
final class ClusterReports {
    static final String RUN_KAFKA_AGAIN = "run --undo on all nodes, let Kafka run until all are in sync, and begin again.";

    private final SortedMap<Integer, NodeReport> byNode = new TreeMap<>();
    private final NodeReport source;
    private final ClusterImage kafka;

    ClusterReports(List<NodeReport> reports) throws CommandException {
        for (NodeReport each : reports) {
            if (!each.clusterId().equals(reports.getFirst().clusterId())
                    || byNode.put(each.nodeId(), each) != null)
                throw new CommandException(
                        "The reports are of several clusters, or two are of one node: collect them again in an empty folder.");
        }
        source = byNode.values().stream().filter(each -> each.voter() != null)
                .max(Comparator.comparing(NodeReport::quorum, NodeReport.Quorum.BY_PROGRESS)
                        .thenComparingInt(NodeReport::nodeId))
                .orElseThrow(() -> missing("the controllers"));
        kafka = source.image();
        requireAllNodes();
        for (NodeReport each : byNode.values())
            requireCurrent(each);
    }

    /** The controller with the most advanced log. */
    NodeReport source() {
        return source;
    }

    /** The metadata of {@link #source}. */
    ClusterImage kafka() {
        return kafka;
    }

    List<VoterAdded> voters() {
        return byNode.values().stream().filter(each -> source.quorum().voters().containsKey(each.nodeId()))
                .flatMap(each -> Stream.ofNullable(each.voter())).toList();
    }

    SortedMap<Integer, NodeReport.Broker> brokers() {
        SortedMap<Integer, NodeReport.Broker> brokers = new TreeMap<>();
        byNode.forEach((id, report) -> Optional.ofNullable(report.broker())
                .ifPresent(each -> brokers.put(id, each)));
        return brokers;
    }

    /** A broker that is fenced and has no replicas was retired, and need not report. */
    private void requireAllNodes() throws CommandException {
        Set<Integer> absent = new TreeSet<>(source.quorum().voters().keySet());
        if (absent.isEmpty())
            throw new CommandException(
                    "The metadata log of node " + source.nodeId() + " names no voters: " + RUN_KAFKA_AGAIN);
        voters().forEach(each -> absent.remove(each.getVoterId()));
        Set<Integer> brokers = brokers().keySet();
        kafka.brokers().all().stream()
                .filter(each -> !each.isFenced() || kafka.topics().replicaCount(each.id()) > 0)
                .map(BrokerImage::id).filter(id -> !brokers.contains(id)).forEach(absent::add);
        if (!absent.isEmpty())
            throw missing("nodes " + absent);
    }

    private static CommandException missing(String nodes) {
        return new CommandException(
                "The reports of " + nodes + " are missing: run --prepare on each node, with the roles"
                        + " that it had in Kafka, and copy all reports into the folder of --reports.");
    }

    private void requireCurrent(NodeReport node) throws CommandException {
        int id = node.nodeId();
        if (NodeReport.Quorum.BY_PROGRESS.compare(node.quorum(), source.quorum()) > 0)
            throw new CommandException(
                    "Broker " + id + " has newer metadata than the controllers' reports. Copy their current"
                            + " reports, or " + RUN_KAFKA_AGAIN);
        Uuid voted = source.quorum().voters().getOrDefault(id, Uuid.ZERO_UUID);
        if (node.voter() != null && !voted.equals(Uuid.ZERO_UUID)
                && !UuidValues.of(voted).equals(node.voter().getDirectoryId()))
            throw new CommandException(
                    "Node %d reports another directory than %s, with which it votes: correct its metadata.log.dir."
                            .formatted(id, voted));
        BrokerImage registered = kafka.brokers().broker(id);
        if (node.broker() != null && registered != null
                && !node.broker().directories().containsAll(registered.logDirectories()))
            throw new CommandException(
                    "Broker %d reports the log directories %s, but had %s: correct its log.dirs, and prepare it again."
                            .formatted(id, node.broker().directories(), registered.logDirectories()));
    }
}
