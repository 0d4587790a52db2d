package io.tidemark.common.admin.health;

import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.status.HeldBackPartition;
import io.tidemark.common.status.HeldBackPartition.Cause;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.UnprotectedTopic;
import io.tidemark.common.status.WritersPart;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** Reports writers that are ahead of replication: those that leaders hold back, and those that do not wait for it. */
final class WriterFindings {
    static final String ALL_ACKS = "min.acks=all";
    /** With the default session, a leader is then replaced after about nine seconds, as in Kafka. */
    private static final String KAFKA_FAILOVER_DELAY = "leader.failover.delay.ms=7000";

    /** A partition as the metadata and its leader describe it. */
    private record SlowedPartition(ObservedPartition observed, HeldBackPartition status) {
        boolean isSlowedBy(int broker) {
            return status.hasSlowFollower() && status.getSlowFollower() == broker;
        }

        /** That is no matter of load, and has findings of its own. */
        boolean waitsForStalledDisk(ObservedCluster cluster) {
            return status.getCause() == Cause.DISK && cluster.isStalledBroker(observed.leader());
        }

        /** Nor is this. Such followers stay in the ISR while the controllers have no majority. */
        boolean hasLostItsFollowers(BrokerStates brokers) {
            return observed.isr().size() > 1
                    && observed.isr().stream()
                            .allMatch(each -> each == observed.leader() || brokers.isDown(each));
        }

        /** The cause is unspecified if no write has waited recently. */
        boolean awaitsCatchUp() {
            return (status.getCause() == Cause.CATCH_UP || status.getCause() == Cause.CAUSE_UNSPECIFIED)
                    && status.hasSlowFollower() && !observed.isr().contains(status.getSlowFollower());
        }
    }

    private WriterFindings() {}

    /**
     * Reports each leader that holds back the writers of a partition that was read. Nothing has failed then and nothing
     * is at risk, so this is a notice, unless the writers have outrun the followers all the same.
     */
    static List<HealthFinding> backpressure(ObservedCluster cluster, BrokerStates brokers) {
        List<HealthFinding> findings = new ArrayList<>();
        for (ObservedNode node : cluster.nodes()) {
            List<SlowedPartition> slowed = slowedOn(node, cluster).stream()
                    .filter(each -> !each.hasLostItsFollowers(brokers)).toList();
            List<SlowedPartition> outrun = slowed.stream().filter(each -> each.status().getIsOutrun())
                    .toList();
            if (!outrun.isEmpty())
                findings.add(describeOutrun(node.id(), outrun));
            else
                slowed.stream().filter(each -> !each.waitsForStalledDisk(cluster))
                        .collect(Collectors.groupingBy(each -> each.status().getCause(), TreeMap::new,
                                Collectors.toList()))
                        .forEach((cause, some) -> findings.add(describe(node.id(), cause, some)));
        }
        return findings;
    }

    private static List<SlowedPartition> slowedOn(ObservedNode node, ObservedCluster cluster) {
        Map<TopicPartition, HeldBackPartition> reported = new HashMap<>();
        node.part(WritersPart.class).getHeldBackPartitionsList()
                .forEach(
                        each -> reported.put(new TopicPartition(each.getTopic(), each.getPartition()), each));
        List<SlowedPartition> slowed = new ArrayList<>();
        for (ObservedPartition each : cluster.partitions()) {
            HeldBackPartition status = reported.get(each.id());
            if (status != null)
                slowed.add(new SlowedPartition(each, status));
        }
        return slowed;
    }

    private static String unreplicated(List<SlowedPartition> slowed) {
        return Wording.bytes(slowed.stream().mapToLong(each -> each.status().getUnreplicatedBytes()).sum());
    }

    private static HealthFinding describeOutrun(int leader, List<SlowedPartition> outrun) {
        PartitionNames names = PartitionNames.of(outrun.stream().map(SlowedPartition::observed).toList());
        return HealthFinding.ofBroker("followersOutrun", Severity.DEGRADED, leader,
                "Broker %d has %s of %s that are not yet replicated, and a change of leader would lose them."
                        .formatted(leader, unreplicated(outrun), names.counted("partition")),
                "Writers with acks 0 or 1 have sent faster than the followers copy.",
                "Stop or limit those writers, and wait for the followers before you restart broker " + leader
                        + " or move its partitions. To hold such writers back instead, run "
                        + configCommand(outrun.stream().map(each -> each.observed().topic()).distinct()
                                .toList(), ALL_ACKS)
                        + ".")
                .affecting(names);
    }

    private static HealthFinding describeCatchUp(int leader, List<SlowedPartition> paced) {
        PartitionNames names = PartitionNames.of(paced.stream().map(SlowedPartition::observed).toList());
        int follower = paced.getFirst().status().getSlowFollower();
        return new HealthFinding("followerCatchingUp", Severity.NOTICE, Subject.broker(follower), null,
                "Broker %d holds back the writers of %s.".formatted(leader, names.counted("partition")),
                "Broker " + follower + " would not catch up at their full rate.",
                "Wait until it is in sync; then the writers speed up again.")
                .about(List.of(leader, follower)).affecting(names);
    }

    private static HealthFinding describe(int leader, Cause cause, List<SlowedPartition> slowed) {
        List<SlowedPartition> paced = slowed.stream().filter(SlowedPartition::awaitsCatchUp).toList();
        if (!paced.isEmpty())
            return describeCatchUp(leader, paced);
        PartitionNames names = PartitionNames.of(slowed.stream().map(SlowedPartition::observed).toList());
        String problem = "Broker %d holds back the writers of %s, with %s not yet replicated.".formatted(
                leader,
                names.counted("partition"),
                unreplicated(slowed));
        String writer = heaviestWriter(slowed).map(" The heaviest writer appears to be %s."::formatted)
                .orElse("");
        return slowFollower(slowed).filter(_ -> cause != Cause.DISK && cause != Cause.CATCH_UP)
                .map(slow -> new HealthFinding("slowFollower", Severity.NOTICE, Subject.broker(slow), null,
                        problem,
                        "Broker " + slow + " copies more slowly than the other followers." + writer,
                        "Check the disk, CPU and network of broker " + slow
                                + ", or move replicas away from it with 'tidemark reassign'.")
                        .about(List.of(leader, slow)))
                .orElseGet(() -> HealthFinding.ofBroker("writersHeldBack", Severity.NOTICE, leader, problem,
                        sentence(cause) + writer,
                        "This is normal during a bulk load. If other writers wait too long, limit the heavy one with "
                                + "'tidemark quotas set', or spread the load over more partitions and brokers."))
                .affecting(names);
    }

    private static String sentence(Cause cause) {
        return switch (cause) {
            case REPLICATION -> "They wait for replication: they send faster than the followers copy.";
            case DISK -> "They wait for the disk: they send faster than the leader's disk writes.";
            case CATCH_UP -> "They wait for a follower outside the ISR to catch up.";
            case CAUSE_UNSPECIFIED, UNRECOGNIZED ->
                "They send faster than the disks write or the followers copy.";
        };
    }

    /** Returns a broker that is behind in most of the partitions that it follows; among many, some are by chance. */
    private static Optional<Integer> slowFollower(List<SlowedPartition> slowed) {
        Map<Integer, Integer> votes = new TreeMap<>();
        for (SlowedPartition each : slowed)
            each.observed().isr()
                    .forEach(broker -> votes.merge(broker, each.isSlowedBy(broker) ? 1 : -1, Integer::sum));
        return votes.entrySet().stream().filter(each -> each.getValue() > 0).max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey);
    }

    private static Optional<String> heaviestWriter(List<SlowedPartition> slowed) {
        Map<String, Long> bytes = new TreeMap<>();
        slowed.forEach(each -> bytes.merge(each.status().getHeaviestWriter(),
                each.status().getUnreplicatedBytes(), Long::sum));
        bytes.remove("");
        return bytes.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
    }

    /** Returns one notice for all replicated topics whose writers use acks 0 or 1, and that no setting protects. */
    static List<HealthFinding> weakAcks(ObservedCluster cluster) {
        Set<String> reported = cluster.nodes().stream()
                .flatMap(each -> each.part(WritersPart.class).getUnprotectedTopicsList().stream())
                .map(UnprotectedTopic::getTopic).collect(Collectors.toSet());
        List<String> topics = cluster.partitions().stream().map(ObservedPartition::topic)
                .filter(reported::contains).distinct().toList();
        if (topics.isEmpty())
            return List.of();
        boolean isCut = cluster.nodes().stream().anyMatch(each -> each.part(WritersPart.class)
                .getUnprotectedTopicsCount() >= NodeStatusApi.MAX_UNPROTECTED_TOPICS);
        String names = topics.size() == 1 ? "Topic " + topics.getFirst() + " has"
                : (isCut ? "At least " : "") + PartitionNames.ofNames(topics).counted("topic") + " have";
        return List.of(new HealthFinding("weakAcks", Severity.NOTICE, Subject.CLUSTER, null,
                names + " recently got writes with acks 0 or 1.",
                "With min.acks below all, a change of leader loses such records if they are not yet replicated. A "
                        + "silent or stalled leader is replaced after about 2 s.",
                "To treat those writes as acks=all, as is the default, run %s. To wait as long as Kafka for a leader, run %s."
                        .formatted(configCommand(topics, ALL_ACKS),
                                configCommand(topics, KAFKA_FAILOVER_DELAY))));
    }

    /** Returns the quoted command that applies a setting to one topic, or with a placeholder for several. */
    static String configCommand(List<String> topics, String setting) {
        return "'tidemark configs set --topic %s %s'"
                .formatted(topics.size() == 1 ? topics.getFirst() : "TOPIC", setting);
    }
}
