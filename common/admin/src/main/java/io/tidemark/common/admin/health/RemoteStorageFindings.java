package io.tidemark.common.admin.health;

import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.status.RemoteStoragePart;
import io.tidemark.common.status.RemoteStorageStatus;
import io.tidemark.common.status.TieredPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;

/** Names the brokers whose remote storage fails or has damaged segments, with the partitions that they lead there. */
final class RemoteStorageFindings {
    private static final String REMEDY = "Check the store, the network and the node's credentials; the broker tries again "
            + "by itself, and 'tidemark tier status' shows how far it is behind.";

    private RemoteStorageFindings() {}

    /** The findings about the brokers, and the partitions that were read. */
    static List<HealthFinding> of(ObservedCluster cluster) {
        Map<TopicPartition, ObservedPartition> read = new HashMap<>();
        cluster.partitions().forEach(each -> read.put(each.id(), each));
        Function<List<TieredPartition>, PartitionNames> names = tiered -> PartitionNames
                .of(tiered.stream().map(each -> read.get(partitionOf(each))).toList());
        List<HealthFinding> findings = new ArrayList<>();
        for (ObservedNode node : cluster.nodes()) {
            RemoteStorageStatus store = node.part(RemoteStoragePart.class).getRemoteStorage();
            findings.addAll(of(node.id(), store,
                    store.getPartitionsList().stream().filter(each -> read.containsKey(partitionOf(each)))
                            .toList(),
                    names));
        }
        return findings;
    }

    private static List<HealthFinding> of(int broker, RemoteStorageStatus store, List<TieredPartition> listed,
            Function<List<TieredPartition>, PartitionNames> names) {
        List<HealthFinding> findings = new ArrayList<>();
        List<TieredPartition> refusing = listed.stream().filter(TieredPartition::getRefusesRecords).toList();
        if (!refusing.isEmpty())
            findings.add(refusing(broker, names.apply(refusing)));
        List<TieredPartition> damaged = listed.stream().filter(each -> each.getDamagedSegments() > 0)
                .toList();
        if (!damaged.isEmpty())
            findings.add(damaged(broker, damaged, names.apply(damaged)));
        List<TieredPartition> affected = listed.stream().filter(each -> !store.getProblem().isEmpty()
                || !each.getProblem().isEmpty() || each.getRefusesRecords()).toList();
        String problem = problemOf(store, affected);
        if (store.getProblem().isEmpty() && !store.getRefusal().isEmpty())
            findings.add(readOnly(broker, store.getRefusal(), names.apply(affected)));
        else if (!problem.isEmpty())
            findings.add(failing(broker, store, problem, affected, names.apply(affected)));
        return findings;
    }

    /** The findings that concern a partition that was read. */
    static List<HealthFinding> ofPartitions(ObservedCluster cluster) {
        return of(cluster).stream().filter(each -> each.partitions().count() > 0).toList();
    }

    private static TopicPartition partitionOf(TieredPartition tiered) {
        return new TopicPartition(tiered.getTopic(), tiered.getPartition());
    }

    private static String problemOf(RemoteStorageStatus store, List<TieredPartition> affected) {
        return !store.getProblem().isEmpty() ? store.getProblem()
                : affected.stream().map(TieredPartition::getProblem).filter(each -> !each.isEmpty())
                        .findFirst()
                        .orElse("");
    }

    private static HealthFinding failing(int broker, RemoteStorageStatus store, String problem,
            List<TieredPartition> affected, PartitionNames names) {
        long pendingBytes = affected.stream().mapToLong(TieredPartition::getPendingBytes).sum();
        return new HealthFinding("remoteStorageFails", Severity.DEGRADED, Subject.broker(broker),
                store.getProblem().isEmpty() ? null : store.getProblemSinceMs(),
                "The remote storage fails for broker " + broker + ": " + problem
                        + (problem.endsWith(".") ? "" : "."),
                affected.isEmpty() ? ""
                        : "Consumers of old records of %s wait, and %s stay on the disks until they are uploaded."
                                .formatted(names.counted("partition"), Wording.bytes(pendingBytes)),
                REMEDY).about(List.of(broker)).affecting(names);
    }

    private static HealthFinding readOnly(int broker, String reason, PartitionNames names) {
        return HealthFinding.ofBroker("remoteStorageFails", Severity.DEGRADED, broker,
                "Broker " + broker + " only reads from the remote storage: " + reason + ".",
                "It uploads and deletes nothing there, and the segments that it leads stay on the disks.",
                "Leave it so in a trial cluster that shares the store with its original.").affecting(names);
    }

    private static HealthFinding damaged(int broker, List<TieredPartition> damaged, PartitionNames names) {
        TieredPartition first = damaged.getFirst();
        return HealthFinding.ofBroker("remoteSegmentsDamaged", Severity.DEGRADED, broker,
                "Segments of " + names.counted("partition")
                        + " are missing or damaged in the remote storage.",
                "Consumers get CORRUPT_MESSAGE in " + partitionOf(first) + " at " + first.getDamage() + ".",
                "Restore the objects from a backup or an earlier version; the broker reads them again by itself. "
                        + "Otherwise move the consumers past these offsets, or delete the records up to there.")
                .affecting(names);
    }

    private static HealthFinding refusing(int broker, PartitionNames names) {
        return HealthFinding.ofBroker("remoteBacklogFull", Severity.OUTAGE, broker,
                "Broker " + broker + " refuses new records for " + names.counted("partition") + ".",
                "The segments that wait for their upload take more than remote.log.backlog.max.disk.percent of its disk.",
                "It accepts records again when they are uploaded; until then raise that share, or set "
                        + "remote.log.backlog.policy to delete, which loses those segments.")
                .affecting(names);
    }
}
