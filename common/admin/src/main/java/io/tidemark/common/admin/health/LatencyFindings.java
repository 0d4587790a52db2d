package io.tidemark.common.admin.health;

import io.tidemark.common.admin.health.ObservedQuorum.Led;
import io.tidemark.common.admin.health.ReplicaCause.OnStalledDisk;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.status.SlowDisk;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Judges disks that hang or are slow, of brokers and of controllers. */
final class LatencyFindings {
    static final String STALL_REMEDY = "Check the volume and the kernel's log. "
            + "The node recovers by itself when the disk responds.";

    private LatencyFindings() {}

    /** A stalled disk's finding counts those of the given partitions that miss a replica because of it. */
    static List<HealthFinding> of(ObservedCluster cluster, BrokerStates brokers,
            List<PartitionHealth> partitions) {
        boolean hasMajority = !(cluster.quorum() instanceof Led led)
                || QuorumFindings.spare(cluster, led, brokers) >= 0;
        return cluster.slowDisks().stream().map(each -> {
            if (each.getMetadataLog())
                return each.getStalled() ? stalledMetadataLog(each, hasMajority) : slow(each);
            return (each.getStalled() ? stalledLogDirectory(each, partitions) : slow(each))
                    .about(List.of(each.getNodeId()));
        }).toList();
    }

    /** Only those about the brokers with replicas of the partitions that were read. */
    static List<HealthFinding> ofPartitions(ObservedCluster cluster, BrokerStates brokers) {
        Set<Integer> replicas = cluster.partitions().stream().flatMap(each -> each.replicas().stream())
                .collect(Collectors.toSet());
        return of(cluster, brokers, List.of()).stream()
                .filter(each -> !Collections.disjoint(each.brokers(), replicas))
                .toList();
    }

    private static HealthFinding stalledMetadataLog(SlowDisk disk, boolean hasMajority) {
        return hasMajority
                ? stalled(disk, Severity.DEGRADED,
                        "It cannot store metadata, so it does not count towards the majority.")
                : stalled(disk, Severity.OUTAGE,
                        "Too few controllers can store metadata: no leader can be replaced and nothing can be changed.");
    }

    private static HealthFinding stalledLogDirectory(SlowDisk disk, List<PartitionHealth> partitions) {
        AffectedPartitions affected = AffectedPartitions.of(partitions,
                each -> Stream.concat(each.lastInSync().stream(), each.outOfSync().stream())
                        .anyMatch(cause -> cause instanceof OnStalledDisk(int brokerId, String path, _)
                                && brokerId == disk.getNodeId() && path.equals(disk.getDirectory())));
        return stalled(disk, affected.severity(),
                "Its replicas there wait, and the broker may stop answering."
                        + (affected.isEmpty() ? "" : " " + affected.effect()))
                .affecting(affected.names());
    }

    private static HealthFinding stalled(SlowDisk disk, Severity severity, String cause) {
        return new HealthFinding("diskStalled", severity, subject(disk), disk.getDurationMs(),
                "%s does not respond: one %s has been pending for %s.".formatted(name(disk), operation(disk),
                        Wording.duration(disk.getDurationMs())),
                cause, STALL_REMEDY);
    }

    private static HealthFinding slow(SlowDisk disk) {
        return new HealthFinding("diskSlow", Severity.NOTICE, subject(disk), null,
                "%s is slow: several recent %ss took about %s ms.".formatted(name(disk), operation(disk),
                        ConsoleText.number(disk.getDurationMs())),
                disk.getMetadataLog() ? "Admin requests and failovers may take longer."
                        : "Clients of its partitions may wait longer.",
                "Raise the volume's limits on throughput and IOPS, or "
                        + (disk.getMetadataLog() ? "give metadata.log.dir a volume of its own."
                                : "move replicas to other brokers."));
    }

    private static Subject subject(SlowDisk disk) {
        return disk.getMetadataLog() ? Subject.CLUSTER : Subject.broker(disk.getNodeId());
    }

    private static String name(SlowDisk disk) {
        return "The disk of %s %d with %s".formatted(disk.getMetadataLog() ? "controller" : "broker",
                disk.getNodeId(), disk.getDirectory());
    }

    private static String operation(SlowDisk disk) {
        return switch (disk.getOperation()) {
            case READ -> "read";
            case WRITE -> "write";
            case FSYNC -> "fsync";
            case FILE, OPERATION_UNSPECIFIED, UNRECOGNIZED -> "file operation";
        };
    }
}
