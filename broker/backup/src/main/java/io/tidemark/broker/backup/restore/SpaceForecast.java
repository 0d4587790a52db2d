package io.tidemark.broker.backup.restore;

import io.tidemark.broker.backup.job.DiskReport;
import io.tidemark.broker.backup.store.SavedRange;
import io.tidemark.common.metadata.image.ClusterImage;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What a restore has yet to write to each disk. A replica that exists needs the rest of its records where it is. For new
 * topics, which the controllers have not placed yet, each broker needs an even share and the worst excess of one topic.
 */
final class SpaceForecast {
    /** The indexes and snapshots of a log take less than this part of its size. */
    private static final int OVERHEAD_ONE_IN = 64;
    private static final int MAX_NAMED_DISKS = 5;
    private static final int MIB = 1 << 20;

    static final String REMEDY = "Free some space, add disks or brokers, or restore fewer topics or replicas.";

    /** A file system, by the first of its log directories. */
    private static final class VolumeNeed {
        private final int broker;
        private final DiskReport.Directory directory;
        private long bytes;

        VolumeNeed(int broker, DiskReport.Directory directory) {
            this.broker = broker;
            this.directory = directory;
        }

        long neededBytes() {
            return bytes + bytes / OVERHEAD_ONE_IN;
        }

        boolean isShort() {
            return bytes > 0 && neededBytes() > roomOf(directory);
        }
    }

    private final SortedMap<Integer, DiskReport> reports;
    private final Map<String, VolumeNeed> volumes = new LinkedHashMap<>();

    SpaceForecast(List<PlannedTopic> topics, ClusterImage image, SortedMap<Integer, DiskReport> reports) {
        this.reports = reports;
        Map<String, PlannedTopic> byName = topics.stream()
                .collect(Collectors.toMap(PlannedTopic::name, each -> each));
        reports.forEach((broker, report) -> report.getDirectoriesList()
                .forEach(each -> add(broker, each, restOfReplicas(each, byName))));
        addNew(topics.stream().filter(each -> image.topics().topic(each.name()) == null).toList());
    }

    /** Returns how much a restore may write to a directory; negative below its floor. */
    static long roomOf(DiskReport.Directory directory) {
        return directory.getFreeBytes() - directory.getFloorBytes();
    }

    static String describe(int broker, DiskReport.Directory directory) {
        return "The disk of broker %d with %s has %d MiB free, of which %d MiB must stay free for writers and deleted topics"
                .formatted(broker, directory.getPath(), directory.getFreeBytes() / MIB,
                        Math.ceilDiv(directory.getFloorBytes(), MIB));
    }

    private void add(int broker, DiskReport.Directory directory, long bytes) {
        volumes.computeIfAbsent(directory.getVolume(), _ -> new VolumeNeed(broker, directory)).bytes += bytes;
    }

    private static long restOfReplicas(DiskReport.Directory directory, Map<String, PlannedTopic> topics) {
        long bytes = 0;
        for (DiskReport.Replica each : directory.getReplicasList()) {
            PlannedTopic topic = topics.get(each.getTopic());
            if (topic == null || each.getPartition() >= topic.partitions().size())
                continue;
            // Gaps and compaction leave a complete replica smaller than its saved log.
            SavedRange range = topic.partitions().get(each.getPartition());
            if (each.getEndOffset() < range.endOffset())
                bytes += Math.max(0, range.bytes() - each.getBytes());
        }
        return bytes;
    }

    private void addNew(List<PlannedTopic> topics) {
        List<Integer> brokers = reports.entrySet().stream()
                .filter(each -> !openDirectories(each.getValue()).isEmpty()).map(Map.Entry::getKey).toList();
        if (brokers.isEmpty() || topics.isEmpty())
            return;
        long evenBytes = 0;
        long excessBytes = 0;
        long replicas = 0;
        for (PlannedTopic each : topics) {
            int copies = Math.min(each.target().getReplicationFactor(), brokers.size());
            long share = each.bytes() * copies / brokers.size();
            long count = (long) each.partitions().size() * copies;
            evenBytes += share;
            excessBytes = Math.max(excessBytes,
                    largest(List.of(each), Math.ceilDiv(count, brokers.size())) - share);
            replicas += count;
        }
        for (int broker : brokers)
            spread(broker, topics, evenBytes + excessBytes, Math.ceilDiv(replicas, brokers.size()));
    }

    /** Gives each of a broker's new replicas to the directory with the fewest logs, as the broker will. */
    private void spread(int broker, List<PlannedTopic> topics, long bytes, long replicas) {
        List<DiskReport.Directory> open = openDirectories(Objects.requireNonNull(reports.get(broker)));
        long[] added = new long[open.size()];
        for (long i = 0; i < replicas; i++)
            added[IntStream.range(0, added.length).boxed()
                    .min(Comparator.comparingLong(each -> open.get(each).getLogCount() + added[each]))
                    .orElseThrow()]++;
        Map<String, Long> byVolume = new HashMap<>();
        for (int i = 0; i < added.length; i++)
            byVolume.merge(open.get(i).getVolume(), added[i], Long::sum);
        for (DiskReport.Directory each : open) {
            Long count = byVolume.remove(each.getVolume());
            if (count != null && count > 0)
                add(broker, each,
                        Math.max(largest(topics, 1), Math.round((double) bytes * count / replicas)));
        }
    }

    private static List<DiskReport.Directory> openDirectories(DiskReport report) {
        return report.getDirectoriesList().stream().filter(each -> !each.getCordoned()).toList();
    }

    /** Returns the size of the largest partitions together. */
    private static long largest(List<PlannedTopic> topics, long count) {
        return topics.stream().flatMap(each -> each.partitions().stream()).map(SavedRange::bytes)
                .sorted(Comparator.reverseOrder()).limit(count).mapToLong(Long::longValue).sum();
    }

    /**
     * Throws if a disk is too small.
     *
     * @param outcome the first sentence of the failure
     */
    void requireRoom(String outcome) throws IOException {
        List<String> shortages = volumes.values().stream().filter(VolumeNeed::isShort).limit(MAX_NAMED_DISKS)
                .map(each -> describe(each.broker, each.directory) + ", and the restore needs "
                        + Math.ceilDiv(each.neededBytes(), MIB) + " MiB there.")
                .toList();
        if (!shortages.isEmpty())
            throw new IOException(outcome + " " + String.join(" ", shortages) + " " + REMEDY);
    }
}
