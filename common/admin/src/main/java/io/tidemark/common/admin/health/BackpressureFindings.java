package io.tidemark.common.admin.health;

import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.status.HeldBackPartition;
import io.tidemark.common.status.HeldBackPartition.Cause;
import io.tidemark.common.status.WritersPart;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Reports each leader that holds writers back. That is a notice, since nothing has failed and nothing is at risk, unless the
 * writers have outrun the followers all the same.
 */
final class BackpressureFindings {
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

    private BackpressureFindings() {}

    /** The findings about the partitions that were read. */
    static List<HealthFinding> of(ObservedCluster cluster, BrokerStates brokers) {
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
            HeldBackPartition status = reported.get(new TopicPartition(each.topic(), each.partition()));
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
        return new HealthFinding("followersOutrun", Severity.DEGRADED, Subject.broker(leader), null,
                "Broker %d has %s of %s that are not yet replicated, and a change of leader would lose them."
                        .formatted(leader, unreplicated(outrun), names.counted("partition")),
                "Writers with acks 0 or 1 have sent faster than the followers copy.",
                "Stop or limit those writers, and wait for the followers before you restart broker " + leader
                        + " or move its partitions. To hold such writers back instead, run "
                        + AcksFindings.command(outrun.stream().map(each -> each.observed().topic()).distinct()
                                .toList(), AcksFindings.ALL_ACKS)
                        + ".")
                .about(List.of(leader)).affecting(names);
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
                .orElseGet(() -> new HealthFinding("writersHeldBack", Severity.NOTICE, Subject.broker(leader),
                        null, problem,
                        sentence(cause) + writer,
                        "This is normal during a bulk load. If other writers wait too long, limit the heavy one with "
                                + "'tidemark quotas set', or spread the load over more partitions and brokers.")
                        .about(List.of(leader)))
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
}
