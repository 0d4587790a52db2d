package io.tidemark.controller.decision.partition;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.KeptTopic;
import io.tidemark.common.metadata.image.PartitionChangeBuilder;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.ReplicaDirectories;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.KeptReplicasSuspected;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.decision.DecisionContext;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;

/**
 * The partitions of deleted topics that are kept. Nobody writes to them, so a replica that was in sync stays so while
 * its broker is away. That ends when the broker may have lost what it had written.
 */
public final class KeptPartitions {
    private KeptPartitions() {}

    /** Returns the event for a broker that may lack records, or has lost all; none if no topic is kept. */
    static List<MetadataRecord> suspect(ClusterImage image, int brokerId, boolean isLost) {
        return image.deletions().keptById().isEmpty() ? List.of()
                : List.of(MetadataRecord.newBuilder().setKeptReplicasSuspected(
                        KeptReplicasSuspected.newBuilder().setBrokerId(brokerId).setLost(isLost)).build());
    }

    /**
     * Returns the events that elect the leaders of a topic. Invariant: each partition gets an epoch above all that the
     * topic had, so that no leader from before the deletion is accepted.
     *
     * @param image in which the topic has just been undeleted
     */
    public static List<MetadataRecord> elect(ClusterImage image, KeptTopic kept, DecisionContext context) {
        int epoch = kept.leaderEpoch() + 1;
        List<MetadataRecord> records = new ArrayList<>();
        for (int number = 0; number < kept.topic().partitions().size(); number++)
            withoutSuspects(kept, number).newLeaderEpoch(epoch).toRecord().ifPresent(records::add);
        ClusterImage leaderless = image.replay(records, image.endOffset()).after();
        TopicImage topic = Objects.requireNonNull(leaderless.topics().topic(kept.id()));
        PartitionDecisions partitions = new PartitionDecisions(leaderless, context);
        for (int number = 0; number < topic.partitions().size(); number++) {
            PartitionImage was = topic.partitions().get(number);
            if (was.leaderEpoch() < epoch)
                throw new IllegalStateException(
                        topic.name() + "-" + number + " returns in an old leader epoch");
            partitions.decide(topic, number, was, RequestedChange.none(was)).record().ifPresent(records::add);
        }
        return records;
    }

    /** Whether the first election after a recovery of the quorum only waits for running brokers to report their logs. */
    public static boolean isAboutToElect(ClusterImage image, PartitionImage partition,
            DecisionContext context) {
        return partition.isLastLeaderUnknown() && !partition.replicas().stream().allMatch(partition::isLost)
                && partition.replicas().stream().allMatch(
                        id -> context.mayLead(image, id)
                                || (partition.isLost(id) && image.brokers().broker(id) == null));
    }

    private static PartitionChangeBuilder withoutSuspects(KeptTopic kept, int number) {
        PartitionImage was = kept.topic().partitions().get(number);
        BrokerIds isr = was.isr();
        BrokerIds elr = was.eligibleLeaderReplicas();
        Set<Integer> lost = new HashSet<>();
        for (KeptReplicasSuspected each : kept.event().getSuspicionsList()) {
            isr = isr.minus(each.getBrokerId());
            elr = elr.minus(each.getBrokerId());
            if (each.getLost())
                lost.add(each.getBrokerId());
        }
        return new PartitionChangeBuilder(kept.id(), number, was).leader(PartitionImage.NO_LEADER).isr(isr)
                .eligibleLeaderReplicas(elr).lastKnownLeader(lastKnownLeader(was, lost))
                .directories(directories(was, lost));
    }

    /** Returns the replica whose log is compared with the others if none is known to have all records. */
    private static int lastKnownLeader(PartitionImage was, Set<Integer> lost) {
        if (was.isLastLeaderUnknown())
            return PartitionImage.UNKNOWN_LEADER;
        return IntStream.concat(IntStream.of(was.leader(), was.lastKnownLeader()), was.replicas().stream())
                .filter(id -> id != PartitionImage.NO_LEADER && was.isLeaderCandidate(id)
                        && !lost.contains(id))
                .findFirst().orElse(PartitionImage.NO_LEADER);
    }

    /** Marks of damage and of full disks are dropped; brokers report them again if they still hold. */
    private static ReplicaDirectories directories(PartitionImage was, Set<Integer> lost) {
        List<Uuid> ids = was.replicas().stream()
                .mapToObj(id -> lost.contains(id) ? ReplicaDirectories.LOST : was.directory(id))
                .map(id -> ReplicaDirectories.isMark(id) ? Uuid.ZERO_UUID : id).toList();
        return ids.stream().allMatch(Uuid.ZERO_UUID::equals) ? ReplicaDirectories.UNKNOWN
                : ReplicaDirectories.of(ids);
    }
}
