package io.tidemark.broker.status;

import io.tidemark.broker.repair.DamagedReplicas;
import io.tidemark.common.status.DamagedReplica;
import io.tidemark.common.status.ExpiringCertificate;
import io.tidemark.common.status.LogDirectoryDisk;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.NodeStatusResponse;
import io.tidemark.common.tls.CertificateExpiry;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.space.DiskStatus;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Describes the damaged replicas, the disks and the certificates of the node. Safe on any thread. */
public final class ResourceStatus {
    private ResourceStatus() {}

    /**
     * Adds the damaged replicas to a response.
     *
     * @param topics the names of the topics that are wanted; all if empty
     */
    public static void addDamage(NodeStatusResponse.Builder response, DamagedReplicas damaged,
            Collection<String> topics) {
        Set<String> wanted = Set.copyOf(topics);
        List<DamagedReplica> found = damaged.sinceMs().entrySet().stream()
                .filter(each -> wanted.isEmpty() || wanted.contains(each.getKey().topic()))
                .map(each -> DamagedReplica.newBuilder().setTopic(each.getKey().topic())
                        .setPartition(each.getKey().partition()).setSinceMs(each.getValue()).build())
                .sorted(Comparator.comparing(DamagedReplica::getTopic)
                        .thenComparingInt(DamagedReplica::getPartition))
                .toList();
        response.setDamagedReplicaCount(found.size())
                .addAllDamagedReplicas(
                        found.subList(0, Math.min(found.size(), NodeStatusApi.MAX_PARTITIONS)));
    }

    /** Adds the space on the disks of the log directories, as it was last looked up. */
    public static void addDisks(NodeStatusResponse.Builder response, List<LogDirectory> directories) {
        for (LogDirectory each : directories) {
            DiskStatus status = each.space().status();
            if (status != null && each.failure() == null)
                response.addDisks(describe(each.path().toString(), status));
        }
    }

    private static LogDirectoryDisk describe(String directory, DiskStatus status) {
        LogDirectoryDisk.Builder disk = LogDirectoryDisk.newBuilder().setDirectory(directory)
                .setTotalBytes(status.totalBytes()).setFreeBytes(status.freeBytes())
                .setReserveBytes(status.reserveBytes()).setFull(status.isFull());
        if (status.fullInMs() != DiskStatus.NEVER)
            disk.setFullInMs(status.fullInMs());
        return disk.build();
    }

    /** Adds those of the listeners' certificates that have expired or are about to. */
    public static void addCertificates(NodeStatusResponse.Builder response, List<CertificateExpiry> inUse,
            long nowMs) {
        inUse.stream().filter(each -> each.isNear(nowMs))
                .forEach(each -> response.addExpiringCertificates(ExpiringCertificate.newBuilder()
                        .setListener(each.listener()).setSubject(each.subject())
                        .setExpiresInMs(each.expiresAtMs() - nowMs)));
    }
}
