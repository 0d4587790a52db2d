package io.tidemark.common.admin.health;

import io.tidemark.common.admin.health.ObservedQuorum.Led;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.status.SlowDisk;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Judges disks that hang or are slow, of brokers and of controllers. */
final class LatencyFindings {
    private LatencyFindings() {}

    static List<HealthFinding> of(ObservedCluster cluster, BrokerStates brokers) {
        boolean hasMajority = !(cluster.quorum() instanceof Led led)
                || QuorumFindings.spare(cluster, led, brokers) >= 0;
        return cluster.slowDisks().stream()
                .map(each -> (each.getStalled() ? stalled(each, hasMajority) : slow(each))
                        .about(each.getMetadataLog() ? List.of() : List.of(each.getNodeId())))
                .toList();
    }

    /** Only those about the brokers with replicas of the partitions that were read. */
    static List<HealthFinding> ofPartitions(ObservedCluster cluster, BrokerStates brokers) {
        Set<Integer> replicas = cluster.partitions().stream().flatMap(each -> each.replicas().stream())
                .collect(Collectors.toSet());
        return of(cluster, brokers).stream().filter(each -> !Collections.disjoint(each.brokers(), replicas))
                .toList();
    }

    private static HealthFinding stalled(SlowDisk disk, boolean hasMajority) {
        String ofController = hasMajority
                ? "It cannot store metadata, so it does not count towards the majority."
                : "Too few controllers can store metadata: no leader can be replaced and nothing can be changed.";
        return new HealthFinding("diskStalled",
                disk.getMetadataLog() && !hasMajority ? Severity.OUTAGE : Severity.DEGRADED, subject(disk),
                disk.getDurationMs(),
                "%s does not respond: one %s has been pending for %s.".formatted(name(disk), operation(disk),
                        Wording.duration(disk.getDurationMs())),
                disk.getMetadataLog() ? ofController
                        : "Its replicas there wait, and the broker may stop answering.",
                "Check the volume and the kernel's log. The node recovers by itself when the disk responds.");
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
