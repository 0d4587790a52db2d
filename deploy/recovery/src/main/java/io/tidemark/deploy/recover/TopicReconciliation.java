package io.tidemark.deploy.recover;

import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.id.RegistryTopic;
import io.tidemark.common.id.RestoredTopic;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.ReplicaDirectories;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.image.TopicsImage;
import io.tidemark.common.metadata.record.ConfigChanged;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.PartitionCreated;
import io.tidemark.common.metadata.record.TopicCreated;
import io.tidemark.common.metadata.record.TopicDeleted;
import io.tidemark.common.metadata.record.TopicKept;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.replication.directory.StoredLog;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;

/**
 * Brings the topics of a stale image into line with the logs that the brokers have. No broker that has a log loses its
 * replica, and no partition keeps its leader or its ISR.
 */
final class TopicReconciliation {
    /** Covers the elections that have left no trace in a log, but that clients or remote storage may have seen. */
    static final int EPOCH_GAP = RestoredTopic.EPOCH_GAP;

    /** The most partitions without any log that are created to reach the number of one that has a log. */
    static final int MAX_MISSING_PARTITIONS = 10_000;

    private static final Set<String> COMPACTED = Set.of(Topic.GROUP_METADATA_TOPIC_NAME,
            Topic.TRANSACTION_STATE_TOPIC_NAME, RegistryTopic.NAME);

    /** The logs of one topic, by partition and broker. */
    private record TopicLogs(Uuid id, String name,
            NavigableMap<Integer, Map<Integer, StoredLog>> partitions) {
        Map<Integer, StoredLog> of(int partition) {
            return partitions.getOrDefault(partition, Map.of());
        }

        void add(int brokerId, StoredLog log) {
            partitions.computeIfAbsent(log.id().partition(), _ -> new TreeMap<>())
                    .merge(brokerId, log, BinaryOperator.maxBy(StoredLog.BY_LENGTH));
        }
    }

    private final RecoveryReports reports;
    private final MissedDeletions deletions;
    private final TopicsImage topics;
    private final Map<String, Map<Uuid, TopicLogs>> logsByName = new TreeMap<>();
    private final Map<Uuid, TopicLogs> unservedLogs = new TreeMap<>();
    private final Map<LogDiscrepancy, List<String>> discrepancies = new EnumMap<>(LogDiscrepancy.class);

    TopicReconciliation(RecoveryReports reports) {
        this.reports = reports;
        deletions = new MissedDeletions(reports, this::note);
        topics = deletions.image().topics();
        for (RecoveryReport report : reports.all())
            report.logs().forEach(log -> add(report.nodeId(), log));
    }

    private void add(int brokerId, StoredLog log) {
        String name = deletions.nameOf(log);
        if (name != null)
            logsByName.computeIfAbsent(name, _ -> new TreeMap<>())
                    .computeIfAbsent(log.id().topicId(), id -> new TopicLogs(id, name, new TreeMap<>()))
                    .add(brokerId, log);
        else
            unservedLogs.computeIfAbsent(log.id().topicId(),
                    id -> new TopicLogs(id, log.id().topic(), new TreeMap<>())).add(brokerId, log);
    }

    /** The image whose partitions are to be reconciled. */
    ClusterImage image() {
        return deletions.image();
    }

    /** The topics, partitions or logs of each kind, as far as they have been reconciled. */
    Map<LogDiscrepancy, List<String>> discrepancies() {
        return discrepancies;
    }

    // ---- partitions of the image

    /** Returns the new state of a partition of the image's snapshot. */
    PartitionCreated reconcile(PartitionCreated was) {
        TopicImage topic = Objects.requireNonNull(deletions.topic(UuidValues.toUuid(was.getTopicId())));
        TopicLogs logs = logsByName.getOrDefault(topic.name(), Map.of()).get(topic.id());
        Map<Integer, StoredLog> holders = logs == null ? Map.of() : logs.of(was.getPartition());
        String name = (topics.topic(topic.id()) == null ? "deleted " : "") + topic.name() + "-"
                + was.getPartition();
        if (was.getAddingReplicasCount() + was.getRemovingReplicasCount() > 0)
            note(LogDiscrepancy.REASSIGNING, name);
        return leaderless(name, was, replicas(name, was.getReplicasList(), holders), holders);
    }

    /** An unassigned log takes the place of a replica without one, or is added if it is longer than all others. */
    private List<Integer> replicas(String name, List<Integer> assigned, Map<Integer, StoredLog> holders) {
        List<Integer> replicas = new ArrayList<>(assigned);
        for (var holder : holders.entrySet().stream().filter(each -> !assigned.contains(each.getKey()))
                .sorted(Map.Entry.comparingByValue(StoredLog.BY_LENGTH.reversed())).toList()) {
            Optional<Integer> vacated = replicas.stream().filter(id -> lacksLog(id, holders)).findFirst();
            if (vacated.isPresent())
                replicas.set(replicas.indexOf(vacated.get()), holder.getKey());
            else if (assigned.stream().map(holders::get).filter(Objects::nonNull)
                    .allMatch(each -> StoredLog.BY_LENGTH.compare(holder.getValue(), each) > 0))
                replicas.add(holder.getKey());
            else
                note(LogDiscrepancy.UNUSED_LOG, name + " on broker " + holder.getKey());
        }
        if (!replicas.equals(assigned))
            note(LogDiscrepancy.MOVED, name + " from " + assigned + " to " + replicas);
        return replicas;
    }

    private boolean lacksLog(int brokerId, Map<Integer, StoredLog> holders) {
        return reports.isGone(brokerId) || (reports.hasReported(brokerId) && !holders.containsKey(brokerId));
    }

    private PartitionCreated leaderless(String name, PartitionCreated was, List<Integer> replicas,
            Map<Integer, StoredLog> holders) {
        int highestEpoch = holders.values().stream().mapToInt(StoredLog::highestEpoch)
                .reduce(was.getLeaderEpoch(), Math::max);
        PartitionCreated.Builder now = PartitionCreated.newBuilder().setTopicId(was.getTopicId())
                .setPartition(was.getPartition()).addAllReplicas(replicas).setLeader(PartitionImage.NO_LEADER)
                .setLastKnownLeader(PartitionImage.UNKNOWN_LEADER).setLeaderEpoch(highestEpoch + EPOCH_GAP)
                .setPartitionEpoch(was.getPartitionEpoch() + EPOCH_GAP)
                .setAwaitsReplicas(was.getAwaitsReplicas()).setUnknownFields(was.getUnknownFields());
        long lost = replicas.stream().filter(id -> lacksLog(id, holders)).count();
        if (lost == 0)
            return now.build();
        note(lost == replicas.size() ? LogDiscrepancy.NO_LOG : LogDiscrepancy.MISSING_REPLICA, name);
        for (int id : replicas) {
            Uuid directory = lacksLog(id, holders) ? ReplicaDirectories.LOST : Uuid.ZERO_UUID;
            now.addDirectories(directory.getMostSignificantBits())
                    .addDirectories(directory.getLeastSignificantBits());
        }
        return now.build();
    }

    // ---- logs that the image does not know

    /** Returns the records that add the topics and partitions of those logs. Called after {@link #reconcile}. */
    List<MetadataRecord.Builder> additions() {
        List<MetadataRecord.Builder> records = new ArrayList<>();
        Set<Uuid> usedIds = topics.all().stream().map(TopicImage::id)
                .collect(Collectors.toCollection(HashSet::new));
        logsByName.forEach((name, byId) -> {
            TopicImage known = topics.topic(name);
            byId.keySet().removeIf(image().deletions()::isKept);
            for (TopicLogs logs : byId.values()) {
                if (known != null && known.id().equals(logs.id()) && isDense(logs, known.partitions().size()))
                    addPartitions(logs, known.partitions().size(), records);
                else if (byId.size() == 1 && (known == null || haveAllReported(known)) && isDense(logs, 0)
                        && usedIds.add(logs.id()))
                    addTopic(logs, known, records);
                else
                    note(LogDiscrepancy.CONFLICT, name + " with id " + logs.id());
            }
        });
        return records;
    }

    /**
     * Returns the records of the topics that were created and deleted since. They must precede the image's topics, which
     * may have the same names.
     */
    List<MetadataRecord> deletedAdditions() {
        List<MetadataRecord.Builder> records = new ArrayList<>();
        for (TopicLogs logs : unservedLogs.values()) {
            if (!deletions.wasCreatedAndDeleted(logs.id()))
                continue;
            if (isDense(logs, 0)) {
                note(LogDiscrepancy.DELETED, logs.name());
                createTopic(logs, records);
                records.add(MetadataRecord.newBuilder().setTopicKept(TopicKept.newBuilder()
                        .setTopicId(UuidValues.of(logs.id())).setAtMs(reports.metadata().writtenMs())));
            } else {
                note(LogDiscrepancy.CONFLICT, logs.name() + " with id " + logs.id());
            }
        }
        return records.stream().map(MetadataRecord.Builder::build).toList();
    }

    private static boolean isDense(TopicLogs logs, int first) {
        return logs.partitions().lastKey() - first
                - logs.partitions().tailMap(first).size() < MAX_MISSING_PARTITIONS;
    }

    private boolean haveAllReported(TopicImage topic) {
        return IntStream.range(0, topic.partitions().size())
                .flatMap(number -> topic.partitions().get(number).replicas().stream())
                .allMatch(id -> reports.hasReported(id) || reports.isGone(id));
    }

    /** @param replaced the image's topic of that name, of which no broker has a log any more */
    private void addTopic(TopicLogs logs, @Nullable TopicImage replaced,
            List<MetadataRecord.Builder> records) {
        if (replaced != null) {
            records.add(MetadataRecord.newBuilder()
                    .setTopicDeleted(TopicDeleted.newBuilder().setTopicId(UuidValues.of(replaced.id()))));
            discrepancies.getOrDefault(LogDiscrepancy.NO_LOG, new ArrayList<>())
                    .removeIf(each -> each.substring(0, each.lastIndexOf('-')).equals(logs.name()));
        }
        note(LogDiscrepancy.NEW_TOPIC, logs.name());
        createTopic(logs, records);
    }

    private void createTopic(TopicLogs logs, List<MetadataRecord.Builder> records) {
        records.add(MetadataRecord.newBuilder()
                .setTopicCreated(
                        TopicCreated.newBuilder().setTopicId(UuidValues.of(logs.id())).setName(logs.name())));
        addPartitions(logs, 0, records);
        ConfigChanged.Builder configs = ConfigChanged.newBuilder().setType(ConfigResourceType.TOPIC)
                .setName(logs.name());
        configs.addEntriesBuilder().setKey(TopicKeys.CLEANUP_POLICY.name())
                .setValue(COMPACTED.contains(logs.name()) ? "compact" : "delete");
        configs.addEntriesBuilder().setKey(TopicKeys.RETENTION_MS.name()).setValue("-1");
        configs.addEntriesBuilder().setKey(TopicKeys.RETENTION_BYTES.name()).setValue("-1");
        records.add(MetadataRecord.newBuilder().setConfigChanged(configs));
    }

    private void addPartitions(TopicLogs logs, int first, List<MetadataRecord.Builder> records) {
        for (int number = first; number <= logs.partitions().lastKey(); number++) {
            String name = logs.name() + "-" + number;
            if (first > 0)
                note(LogDiscrepancy.NEW_PARTITION, name);
            // A partition without a log gets the brokers of the next one that has any.
            List<Integer> replicas = new ArrayList<>(
                    logs.partitions().tailMap(number, true).firstEntry().getValue().keySet());
            Collections.rotate(replicas, -number); // spreads the preferred leaders
            PartitionCreated unknown = PartitionCreated.newBuilder().setTopicId(UuidValues.of(logs.id()))
                    .setPartition(number).build();
            records.add(MetadataRecord.newBuilder()
                    .setPartitionCreated(leaderless(name, unknown, replicas, logs.of(number))));
        }
    }

    void note(LogDiscrepancy kind, String subject) {
        discrepancies.computeIfAbsent(kind, _ -> new ArrayList<>()).add(subject);
    }
}
