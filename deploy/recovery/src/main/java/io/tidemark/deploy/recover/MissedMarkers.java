package io.tidemark.deploy.recover;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.DeletionsImage;
import io.tidemark.common.metadata.image.MarkedDeletion;
import io.tidemark.common.metadata.image.PartitionChangeBuilder;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.AwaitedTransactions;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.PastDeletion;
import io.tidemark.common.metadata.record.TopicHistory;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.deploy.recover.FoundTransactions.IncompleteTransaction;
import io.tidemark.replication.directory.StoredLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/**
 * Restores the outcomes of the transactions that were open when a topic was deleted. The coordinators' logs have a copy
 * of the marker of each that has completed, and show those that have not. All others are left to be aborted, since the
 * producer's next outcome would otherwise count as theirs.
 */
final class MissedMarkers {
    /** Less than the day for which compaction leaves the copy of a marker. */
    static final long COPY_LIFETIME_MS = Duration.ofHours(23).toMillis();

    private final RecoveryReports reports;
    private final ClusterImage image;
    private final Map<Uuid, List<StoredLog>> logsById;
    private final Map<String, List<StoredLog>> logsByName;
    private final Map<Uuid, List<PastDeletion>> copies = new HashMap<>();
    private final Map<String, List<IncompleteTransaction>> openByTopic = new HashMap<>();

    /** @param image with the reconciled topics */
    MissedMarkers(RecoveryReports reports, ClusterImage image) {
        this.reports = reports;
        this.image = image;
        logsById = reports.logs().collect(Collectors.groupingBy(each -> each.id().topicId()));
        logsByName = reports.logs().collect(Collectors.groupingBy(each -> each.id().topic()));
        // A copy repeats committed metadata, so it holds even in a replica that has diverged.
        reports.transactions().flatMap(each -> each.markerCopies().stream())
                .forEach(each -> copies
                        .computeIfAbsent(UuidValues.toUuid(each.getTopicId()), _ -> new ArrayList<>())
                        .addAll(each.getDeletionsList()));
        Map<Integer, FoundTransactions> longest = new TreeMap<>();
        reports.transactions().forEach(each -> longest.merge(each.log().id().partition(), each,
                BinaryOperator.maxBy(Comparator.comparing(FoundTransactions::log, StoredLog.BY_LENGTH))));
        longest.values().stream().flatMap(each -> each.open().stream()).forEach(each -> each.topics()
                .forEach(name -> openByTopic.computeIfAbsent(name, _ -> new ArrayList<>()).add(each)));
    }

    /** Returns the records that replace the histories of all topics that were ever deleted. */
    List<MetadataRecord> records() {
        List<MetadataRecord> records = new ArrayList<>();
        image.deletions().kept().forEach(each -> addRecords(each.topic(), each.leaderEpoch(), records));
        image.topics().all().forEach(each -> addRecords(each, epochOfMissedDeletion(each.id()), records));
        return records;
    }

    /** Returns the last leader epoch in which a served topic may have been deleted; -1 if no log suggests that. */
    private int epochOfMissedDeletion(Uuid id) {
        List<StoredLog> logs = logsById.getOrDefault(id, List.of());
        boolean isSuggested = logs.stream().anyMatch(StoredLog::isKept)
                || !image.deletions().storedHistory(id).equals(reports.image().deletions().storedHistory(id));
        return isSuggested ? logs.stream().mapToInt(StoredLog::highestEpoch).max().orElse(-1) : -1;
    }

    private void addRecords(TopicImage topic, int lastEpoch, List<MetadataRecord> records) {
        List<PastDeletion.Builder> deletions = knownDeletions(topic.id());
        if (lastEpoch > (deletions.isEmpty() ? -1 : deletions.getLast().getLeaderEpoch()))
            deletions.add(presumedDeletion(topic, deletions).setLeaderEpoch(lastEpoch));
        if (deletions.isEmpty())
            return;
        TopicHistory.Builder history = TopicHistory.newBuilder().setTopicId(UuidValues.of(topic.id()));
        Set<Long> decided = new HashSet<>(); // a marker also ends what began before an earlier deletion
        deletions.reversed().stream().limit(DeletionsImage.MAX_DELETIONS_OF_A_TOPIC).forEachOrdered(each -> {
            each.getMarkersList().forEach(marker -> decided.add(marker.getProducerId()));
            history.addDeletions(0, each.setAwaited(awaited(topic, each.build(), decided)));
        });
        records.add(MetadataRecord.newBuilder().setTopicHistory(history).build());
        if (!image.deletions().isKept(topic.id()))
            raiseEpochs(topic, deletions.getLast().getLeaderEpoch() + 1, records);
    }

    /** Merges the deletions of the image and of the copies, which their leader epochs identify and order. */
    private List<PastDeletion.Builder> knownDeletions(Uuid id) {
        Map<Integer, List<PastDeletion>> byEpoch = Stream
                .concat(image.deletions().storedHistory(id).getDeletionsList().stream(),
                        copies.getOrDefault(id, List.of()).stream())
                .collect(Collectors.groupingBy(PastDeletion::getLeaderEpoch, TreeMap::new,
                        Collectors.toList()));
        List<PastDeletion.Builder> merged = new ArrayList<>();
        for (List<PastDeletion> same : byEpoch.values())
            merged.add(same.getFirst().toBuilder()
                    .setPartitions(same.stream().mapToInt(PastDeletion::getPartitions).max().orElseThrow())
                    .clearMarkers().addAllMarkers(
                            same.stream().flatMap(each -> each.getMarkersList().stream()).distinct()
                                    .toList()));
        return merged;
    }

    /** Stands for the deletions of which there is no record. It has no duration, so it extends no retention. */
    private PastDeletion.Builder presumedDeletion(TopicImage topic, List<PastDeletion.Builder> known) {
        PastDeletion.Builder presumed = known.isEmpty()
                ? PastDeletion.newBuilder().setName(topic.name()).setAtMs(reports.metadata().writtenMs())
                : known.getLast().clone().clearMarkers();
        if (presumed.getUndeletedAtMs() > 0)
            presumed.setAtMs(presumed.getUndeletedAtMs()).clearAwaited();
        return presumed.setPartitions(topic.partitions().size())
                .setUndeletedAtMs(image.deletions().isKept(topic.id()) ? 0 : presumed.getAtMs());
    }

    private AwaitedTransactions awaited(TopicImage topic, PastDeletion deletion, Set<Long> decided) {
        // A transaction in another topic of the name is the producer's first only if no copy can have expired.
        boolean isNameReused = logsByName.getOrDefault(deletion.getName(), List.of()).stream()
                .anyMatch(each -> !each.id().topicId().equals(topic.id()));
        long lastStartMs = isNameReused && image.deletions().isKept(topic.id())
                ? deletion.getAtMs() + COPY_LIFETIME_MS : Long.MAX_VALUE;
        MarkedDeletion earlier = MarkedDeletion.of(deletion);
        AwaitedTransactions.Builder awaited = AwaitedTransactions.newBuilder();
        Stream.of(deletion.getName(), topic.name())
                .flatMap(name -> openByTopic.getOrDefault(name, List.of()).stream()).distinct()
                .filter(each -> earlier.awaits(each.producerId())) // after an earlier recovery
                .filter(each -> !decided.contains(each.producerId()) && each.startMs() <= lastStartMs)
                .forEach(each -> awaited.addProducerIds(each.producerId())
                        .setLastStartMs(Math.max(awaited.getLastStartMs(), each.startMs())));
        return awaited.build();
    }

    /** As after an undelete, the leader epoch must tell new transactions from those before the deletion. */
    private static void raiseEpochs(TopicImage topic, int least, List<MetadataRecord> records) {
        for (int number = 0; number < topic.partitions().size(); number++) {
            PartitionImage was = topic.partitions().get(number);
            if (was.leaderEpoch() < least)
                new PartitionChangeBuilder(topic.id(), number, was).newLeaderEpoch(least).toRecord()
                        .ifPresent(records::add);
        }
    }
}
