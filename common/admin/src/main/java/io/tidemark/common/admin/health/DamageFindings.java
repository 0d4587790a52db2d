package io.tidemark.common.admin.health;

import io.tidemark.common.status.DamagedReplica;
import io.tidemark.common.status.ScrubPart;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/** Names the partitions with damaged records that are not repaired, for each broker that has them. */
final class DamageFindings {
    private DamageFindings() {}

    /** The findings about the partitions that were read. */
    static List<HealthFinding> of(ObservedCluster cluster) {
        Map<TopicPartition, ObservedPartition> partitions = new HashMap<>();
        cluster.partitions().forEach(each -> partitions.put(each.id(), each));
        List<HealthFinding> findings = new ArrayList<>();
        for (ObservedNode node : cluster.nodes()) {
            List<ObservedPartition> led = new ArrayList<>();
            List<ObservedPartition> followed = new ArrayList<>();
            for (DamagedReplica each : node.part(ScrubPart.class).getDamagedReplicasList()) {
                ObservedPartition partition = partitions
                        .get(new TopicPartition(each.getTopic(), each.getPartition()));
                if (partition != null)
                    (partition.leader() == node.id() ? led : followed).add(partition);
            }
            if (!led.isEmpty())
                findings.add(damagedLeader(node.id(), PartitionNames.of(led)));
            if (!followed.isEmpty())
                findings.add(damagedFollower(node.id(), PartitionNames.of(followed)));
        }
        return findings;
    }

    private static HealthFinding damagedLeader(int broker, PartitionNames names) {
        return HealthFinding.ofBroker("damagedLeader", Severity.OUTAGE, broker,
                names.counted("partition") + " cannot be read completely.",
                "Records are damaged on the disk of broker " + broker
                        + ", which leads, and no replica that can be reached has them intact.",
                "Start the brokers that are down: the records are repaired as soon as one of them has them. If none has, "
                        + "they are lost: the log of broker " + broker
                        + " names their offsets, and 'tidemark records delete' removes everything up to there.")
                .affecting(names);
    }

    private static HealthFinding damagedFollower(int broker, PartitionNames names) {
        return HealthFinding.ofBroker("damagedReplica", Severity.DEGRADED, broker,
                "The replica of " + names.counted("partition") + " on broker " + broker
                        + " has damaged records.",
                "No replica that can be reached has them intact, or they have just been found.",
                "They are repaired as soon as another replica has them; 'tidemark log scrub' tries it at once. Check the disk "
                        + "of broker " + broker + ".")
                .affecting(names);
    }
}
