package io.tidemark.common.admin.health;

import io.tidemark.common.admin.health.ObservedQuorum.Led;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.status.HiddenReplicas;
import io.tidemark.common.status.NodeStatusResponse;

/** States the facts that show that something is healthy. */
public final class HealthyFacts {
    private HealthyFacts() {}

    public static String cluster(ObservedCluster cluster) {
        return "The cluster is healthy: %s%s, and all replicas of %s are in sync.".formatted(
                ConsoleText.count(cluster.nodes().size(), "broker"),
                cluster.nodes().size() == 1 ? " serves" : " serve" + controllers(cluster.quorum()),
                ConsoleText.count(cluster.partitionCount(), "partition"));
    }

    private static String controllers(ObservedQuorum quorum) {
        return quorum instanceof Led led
                ? ", %d of %d controllers are in contact".formatted(led.inContact().size(),
                        led.voters().size())
                : "";
    }

    public static String topic(String topic, ObservedCluster cluster) {
        return "Topic %s is healthy: each of its %s has a leader, and all replicas are in sync.".formatted(
                topic,
                ConsoleText.count(cluster.partitions().size(), "partition"));
    }

    public static String partition(ObservedPartition partition, ObservedCluster cluster) {
        Integer required = cluster.requiredInSync(partition);
        return "%s is healthy: broker %d leads it, and all its replicas (%s) are in sync%s.".formatted(
                partition.name(), partition.leader(), Wording.list(partition.replicas()),
                required == null ? "" : "; acks=all requires " + required);
    }

    public static String broker(int id, ObservedCluster cluster) {
        HiddenReplicas hidden = cluster.hiddenTopics().on(id);
        long leads = hidden.getLeaders()
                + cluster.partitions().stream().filter(each -> each.leader() == id).count();
        long replicas = hidden.getReplicas()
                + cluster.partitions().stream().filter(each -> each.replicas().contains(id)).count();
        String uptime = cluster.nodes().stream().filter(each -> each.id() == id).map(ObservedNode::status)
                .filter(each -> each != null).map(NodeStatusResponse::getUptimeMs)
                .map(each -> " has served for " + Wording.duration(each)).findFirst().orElse(" serves");
        return "Broker %d is healthy: it%s, leads %s, and all of its %s are in sync.".formatted(id, uptime,
                ConsoleText.count(leads, "partition"), ConsoleText.count(replicas, "replica"));
    }

    public static String group(ObservedShareGroup group) {
        return "Group %s is healthy: it is %s with %s, and %s.".formatted(group.groupId(), group.state(),
                ConsoleText.count(group.members(), "member"),
                group.lag() == 0 ? withoutLag(doneWith(group.givenUp().waiting()), group.unknownLag())
                        : Wording.waiting(group.lag()) + " or " + (group.lag() == 1 ? "is" : "are")
                                + " with members")
                + group.unknownLag();
    }

    private static String doneWith(long letters) {
        return letters == 0 ? "is done with all records"
                : "has nothing to deliver, but up to " + ConsoleText.count(letters, "dead letter");
    }

    public static String group(ObservedGroup group) {
        return "Group %s is healthy: it is %s with %s, and %s.".formatted(group.groupId(), group.state(),
                ConsoleText.count(group.members(), "member"),
                group.lag() == 0 ? withoutLag("has read everything", group.unknownLag())
                        : "makes progress; " + ObservedGroup.waiting(group.partitions()))
                + group.unknownLag();
    }

    private static String withoutLag(String claim, String unknownLag) {
        return unknownLag.isEmpty() ? claim : "no records are known to wait";
    }
}
