package io.tidemark.common.admin.health;

import io.tidemark.common.admin.health.ObservedQuorum.Led;
import io.tidemark.common.admin.health.ObservedQuorum.Member;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.status.BrokerPlacement;
import io.tidemark.common.status.NodeStatusResponse;
import io.tidemark.common.status.StatusParts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the reasons against stopping or removing a node, each as a sentence. The metadata shows a failure only after a
 * timeout, so a replica or a voter counts only if it has responded during the check.
 *
 * @param committedOffset the end of the metadata log when the check began
 * @param currentVoters the voters that have reached that offset, and have responded since
 */
public record NodeSafety(ObservedCluster cluster, long committedOffset, Set<Integer> currentVoters) {
    private static final String ACCEPT = "; add more, or pass --accept-downtime";

    /** With {@code acceptsDowntime}, an outage that even a healthy cluster would have is no reason. */
    public List<String> againstStopping(int id, boolean acceptsDowntime) {
        return ifCurrent(quorum -> {
            if (broker(id).isEmpty() && !has(quorum.voters(), id) && !has(quorum.observers(), id))
                return Stream.of("There is no node " + id + "; 'tidemark cluster status' lists them");
            List<ObservedPartition> own = cluster.partitions().stream()
                    .filter(each -> each.replicas().contains(id)).toList();
            return Stream.of(ofQuorum(quorum, id, acceptsDowntime).stream(),
                    ofUnseenReplicas(id, own.size()).stream(),
                    ofPartitions(own, id, acceptsDowntime)).flatMap(Function.identity());
        });
    }

    public List<String> againstRemoving(Collection<Integer> ids) {
        return ifCurrent(quorum -> cluster.placements().isSupported()
                ? ids.stream().flatMap(id -> ofRemoval(quorum, id).stream())
                : Stream.of("Not all brokers report their cordons; try again"));
    }

    private List<String> ifCurrent(Function<Led, Stream<String>> reasons) {
        List<StatusParts> statuses = cluster.placements().statuses();
        if (!(cluster.quorum() instanceof Led quorum))
            return List.of("No active controller responds; 'tidemark cluster status' shows the cause");
        if (statuses.isEmpty())
            return List.of("No broker reports its status; 'tidemark cluster status' shows the cause");
        List<Integer> behind = statuses.stream().map(StatusParts::node)
                .filter(each -> each.getMetadataOffset() < committedOffset).map(NodeStatusResponse::getNodeId)
                .toList();
        return behind.isEmpty() ? reasons.apply(quorum).toList()
                : List.of("The metadata of " + Wording.named("broker", behind)
                        + " is not current; try again, or pass --wait");
    }

    private List<String> ofRemoval(Led quorum, int id) {
        List<String> reasons = new ArrayList<>();
        cluster.placements().find(id).filter(each -> each.getReplicas() > 0 || !each.getCordoned())
                .map(each -> each.getReplicas() > 0
                        ? "holds " + ConsoleText.count(each.getReplicas(), "replica")
                        : "is not cordoned, and may get replicas")
                .ifPresent(why -> reasons
                        .add("Broker %d %s; run 'tidemark brokers drain %d'".formatted(id, why, id)));
        if (has(quorum.voters(), id))
            reasons.add("Node %d is a voter; run 'tidemark quorum remove %d'".formatted(id, id));
        return reasons;
    }

    private Optional<String> ofQuorum(Led quorum, int id, boolean acceptsDowntime) {
        List<Integer> others = quorum.voters().stream().map(Member::id).filter(each -> each != id).toList();
        Set<Integer> serving = serving();
        List<Integer> absent = others.stream()
                .filter(each -> !currentVoters.contains(each) || cluster.isStalledController(each)
                        || (broker(each).isPresent() && !serving.contains(each)))
                .toList();
        if (others.size() - absent.size() >= quorum.majority())
            return Optional.empty();
        if (!absent.isEmpty())
            return Optional.of("The controllers would have no majority; down, behind or not ready: "
                    + Wording.named("node", absent));
        return acceptsDowntime ? Optional.empty()
                : Optional.of("The controllers have too few voters to survive a stop" + ACCEPT);
    }

    private Optional<String> ofUnseenReplicas(int id, int seen) {
        Optional<Integer> all = cluster.placements().find(id).map(BrokerPlacement::getReplicas);
        if (all.isEmpty())
            return broker(id).map(_ -> "Broker " + id + " does not list its replicas");
        return all.filter(count -> count > seen)
                .map(count -> "Broker %d has %s being copied to it, or of topics that you may not describe"
                        .formatted(id, ConsoleText.count(count - seen, "replica")));
    }

    private Stream<String> ofPartitions(List<ObservedPartition> own, int id, boolean acceptsDowntime) {
        Set<Integer> serving = serving();
        Map<String, List<ObservedPartition>> byReason = new TreeMap<>();
        for (ObservedPartition each : own) {
            long left = each.isr().stream().filter(other -> other != id && serving.contains(other)).count();
            ofPartition(each, left, acceptsDowntime)
                    .ifPresent(why -> byReason.computeIfAbsent(why, _ -> new ArrayList<>()).add(each));
        }
        return byReason.entrySet().stream()
                .map(each -> PartitionNames.of(each.getValue()).counted("partition") + ": " + each.getKey());
    }

    private Optional<String> ofPartition(ObservedPartition partition, long leftInSync,
            boolean acceptsDowntime) {
        Integer configured = cluster.minInsyncReplicas().get(partition.topic());
        if (configured == null)
            return Optional
                    .of("min.insync.replicas is unknown; reading it takes DescribeConfigs on the topic");
        int required = Math.min(configured, partition.replicas().size());
        if (leftInSync >= required)
            return Optional.empty();
        if (leftInSync < partition.replicas().size() - 1)
            return Optional.of("%s would be in sync and ready, and min.insync.replicas is %d"
                    .formatted(ConsoleText.count(leftInSync, "replica"), required));
        return acceptsDowntime ? Optional.empty()
                : Optional.of("too few replicas to survive a stop" + ACCEPT);
    }

    private Set<Integer> serving() {
        BrokerStates states = BrokerStates.of(cluster);
        return cluster.nodes().stream().filter(each -> each.part(NodeStatusResponse.class).getReady())
                .map(ObservedNode::id).filter(id -> states.get(id).condition() == BrokerCondition.SERVING)
                .collect(Collectors.toSet());
    }

    private Optional<ObservedNode> broker(int id) {
        return cluster.nodes().stream().filter(each -> each.id() == id).findFirst();
    }

    private static boolean has(List<Member> members, int id) {
        return members.stream().anyMatch(each -> each.id() == id);
    }
}
