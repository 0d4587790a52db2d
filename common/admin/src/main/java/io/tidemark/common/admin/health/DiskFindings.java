package io.tidemark.common.admin.health;

import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.config.InternalTopics;
import io.tidemark.common.status.LogDirectoryDisk;
import io.tidemark.common.status.ResourcesPart;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** Judges log directories: failed ones, and disks that are full or will be soon. */
final class DiskFindings {
    /** Less free space than this share may be gone before anybody has acted. */
    static final double MIN_FREE_SHARE = 0.05;

    /** Less free space than this share is worth a notice. */
    static final double LOW_FREE_SHARE = 0.15;

    private static final String REFUSAL = "A broker with a full disk refuses new records, and others lead where they have room.";
    static final String REMEDY = "Lower retention.ms or retention.bytes of large topics, move replicas to "
            + "other brokers, or enlarge the disk; 'tidemark topics list' shows the sizes.";

    private DiskFindings() {}

    static List<HealthFinding> of(ObservedCluster cluster) {
        List<HealthFinding> findings = new ArrayList<>();
        for (ObservedNode node : cluster.nodes()) {
            Set<String> judged = new HashSet<>();
            for (LogDirectoryDisk disk : node.part(ResourcesPart.class).getDisksList()) {
                if (!disk.getFull() && !disk.hasFullInMs())
                    continue;
                findings.add(disk.getFull() ? full(node.id(), disk, refusing(cluster, node, disk))
                        : fillsUp(node.id(), disk));
                judged.add(disk.getDirectory());
            }
            for (ObservedDirectory directory : node.directories()) {
                double free = 1 - directory.usedShare();
                if (directory.failure() != null)
                    findings.add(failed(node.id(), directory));
                else if (directory.usedShare() >= 0 && free < LOW_FREE_SHARE
                        && !judged.contains(directory.path()))
                    findings.add(nearlyFull(node.id(), directory, free));
            }
        }
        return findings;
    }

    /** The full disks that refuse records for a partition that was read. */
    static List<HealthFinding> ofPartitions(ObservedCluster cluster) {
        return of(cluster).stream().filter(each -> each.severity() == Severity.OUTAGE).toList();
    }

    private static HealthFinding failed(int broker, ObservedDirectory directory) {
        String failure = String.valueOf(directory.failure());
        return HealthFinding.ofBroker("directoryFailed", Severity.DEGRADED, broker,
                "The log directory " + directory.path() + " of broker " + broker + " has failed: "
                        + failure + (failure.endsWith(".") ? "" : "."),
                "The replicas in it are out of service.", "Repair the disk and restart broker " + broker
                        + ", or remove the directory from its log.dirs and restart it: its replicas are then "
                        + "replicated again.");
    }

    /** How many partitions of clients a broker leads in a directory. */
    private static long refusing(ObservedCluster cluster, ObservedNode node, LogDirectoryDisk disk) {
        Set<TopicPartition> here = new HashSet<>();
        node.directories().stream().filter(each -> each.path().equals(disk.getDirectory()))
                .forEach(each -> here.addAll(each.replicas()));
        return cluster.partitions().stream()
                .filter(each -> each.leader() == node.id() && !InternalTopics.isInternal(each.topic())
                        && here.contains(each.id()))
                .count();
    }

    /** @param refusing how many partitions it still leads there, since no other replica in sync has room */
    private static HealthFinding full(int broker, LogDirectoryDisk disk, long refusing) {
        return HealthFinding.ofBroker("diskFull", refusing == 0 ? Severity.DEGRADED : Severity.OUTAGE, broker,
                "The disk of broker %d with %s is full: %s of %s are free, and %s are reserved.".formatted(
                        broker,
                        disk.getDirectory(), Wording.bytes(disk.getFreeBytes()),
                        Wording.bytes(disk.getTotalBytes()), Wording.bytes(disk.getReserveBytes())),
                refusing == 0 ? "Other replicas lead its partitions meanwhile."
                        : "It refuses new records for %s that it leads, since no other replica in sync has room; producers retry."
                                .formatted(ConsoleText.count(refusing, "partition")),
                REMEDY + " It accepts records again as soon as there is room.");
    }

    private static HealthFinding fillsUp(int broker, LogDirectoryDisk disk) {
        return HealthFinding.ofBroker("diskFillsUp", Severity.DEGRADED, broker,
                "The disk of broker %d with %s will be full in %s: %s of %s are free.".formatted(broker,
                        disk.getDirectory(), Wording.duration(disk.getFullInMs()),
                        Wording.bytes(disk.getFreeBytes()), Wording.bytes(disk.getTotalBytes())),
                REFUSAL, REMEDY);
    }

    private static HealthFinding nearlyFull(int broker, ObservedDirectory directory, double free) {
        return HealthFinding.ofBroker("diskNearlyFull",
                free < MIN_FREE_SHARE ? Severity.DEGRADED : Severity.NOTICE, broker,
                "The disk of broker %d with %s is nearly full: %s of %s are free.".formatted(broker,
                        directory.path(), Wording.bytes(directory.usableBytes()),
                        Wording.bytes(directory.totalBytes())),
                REFUSAL, REMEDY);
    }
}
