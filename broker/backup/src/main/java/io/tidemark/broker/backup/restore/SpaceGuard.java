package io.tidemark.broker.backup.restore;

import io.tidemark.broker.backup.job.BrokerSteps;
import io.tidemark.broker.backup.job.DiskReport;
import io.tidemark.common.port.Clock;
import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;

/**
 * Stops a leader's appends before a disk with a replica of the restored topics reaches its floor, also if others fill it. It
 * measures the disks of all brokers more often the less room they have. Used by the thread of its job.
 */
final class SpaceGuard {
    static final String STOPPED = "The restore has stopped, since a disk is filling up. Its topics stay read-only "
            + "until you repeat the command, or delete them.";

    private static final long MIN_CREDIT_BYTES = 1 << 20;
    private static final long MAX_CREDIT_BYTES = 16 << 20;

    /** The longest time between two measurements, and between two lists of the replicas. */
    static final long REFRESH_MS = 1_000;

    /** As {@link BrokerSteps#measureDisks}. */
    @FunctionalInterface
    interface DiskMeasurement {
        SortedMap<Integer, DiskReport> take(boolean withReplicas) throws IOException;
    }

    private final DiskMeasurement disks;
    private final Set<String> topics;
    private final Clock clock;
    private final Set<String> watchedVolumes = new HashSet<>();
    private long creditBytes;
    private long refreshAtMs = Long.MIN_VALUE;

    SpaceGuard(DiskMeasurement disks, Set<String> topics, Clock clock) {
        this.disks = disks;
        this.topics = topics;
        this.clock = clock;
    }

    /** Throws unless all replicas have room for an append. */
    void admit(int bytes) throws IOException {
        boolean isStale = clock.monotonicMs() >= refreshAtMs;
        if (isStale || bytes > creditBytes)
            creditBytes = measure(bytes, isStale);
        if (isStale)
            refreshAtMs = clock.monotonicMs() + REFRESH_MS;
        creditBytes -= bytes;
    }

    /** Returns how much this leader may append before the next measurement; the other brokers append too. */
    private long measure(int bytes, boolean withReplicas) throws IOException {
        SortedMap<Integer, DiskReport> reports = disks.take(withReplicas);
        long credit = MAX_CREDIT_BYTES;
        for (Map.Entry<Integer, DiskReport> report : reports.entrySet()) {
            for (DiskReport.Directory each : report.getValue().getDirectoriesList()) {
                if (each.getReplicasList().stream().anyMatch(replica -> topics.contains(replica.getTopic())))
                    watchedVolumes.add(each.getVolume());
                if (!watchedVolumes.contains(each.getVolume()))
                    continue;
                if (SpaceForecast.roomOf(each) < bytes)
                    throw new IOException(STOPPED + " " + SpaceForecast.describe(report.getKey(), each) + ". "
                            + SpaceForecast.REMEDY);
                credit = Math.min(credit, SpaceForecast.roomOf(each) / (2L * reports.size()));
            }
        }
        return Math.max(credit, MIN_CREDIT_BYTES);
    }
}
