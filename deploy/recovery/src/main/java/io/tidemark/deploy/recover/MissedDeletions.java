package io.tidemark.deploy.recover;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.KeptTopic;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.PastDeletion;
import io.tidemark.common.metadata.record.TopicKept;
import io.tidemark.common.metadata.record.TopicUndeleted;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.replication.directory.StoredLog;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** Applies to a stale image the deletions and undeletes that the brokers' logs show. Neither removes a record. */
final class MissedDeletions {
    private final Map<Uuid, List<StoredLog>> logsById;
    private final Map<String, Set<Uuid>> idsByUsedName;
    private final long atMs;
    private final BiConsumer<LogDiscrepancy, String> findings;
    private ClusterImage image;

    MissedDeletions(RecoveryReports reports, BiConsumer<LogDiscrepancy, String> findings) {
        this.findings = findings;
        image = reports.image();
        atMs = reports.metadata().writtenMs();
        logsById = reports.logs().collect(Collectors.groupingBy(each -> each.id().topicId()));
        idsByUsedName = reports.logs().filter(each -> !each.isKept()).map(StoredLog::id)
                .collect(Collectors.groupingBy(TopicIdPartition::topic,
                        Collectors.mapping(TopicIdPartition::topicId, Collectors.toSet())));
        // Deletions come first, since an undeleted topic may have taken the name of a deleted one.
        List<TopicImage> deleted = image.topics().all().stream().filter(this::hasLeftItsName).toList();
        deleted.forEach(this::keep);
        image.deletions().kept().forEach(this::undeleteIfUsed);
        deleted.stream().filter(each -> image.deletions().isKept(each.id()))
                .forEach(each -> findings.accept(LogDiscrepancy.DELETED, each.name()));
    }

    ClusterImage image() {
        return image;
    }

    /** Returns the name of a log's topic in the image, or its own if the topic is new; null if it stays deleted. */
    @Nullable
    String nameOf(StoredLog log) {
        Uuid id = log.id().topicId();
        TopicImage topic = topic(id);
        List<PastDeletion> deletions = image.deletions().of(id);
        if (topic != null)
            return log.isKept() || !deletions.isEmpty() ? topic.name() : log.id().topic();
        boolean hasMissedPurge = !deletions.isEmpty()
                && log.highestEpoch() <= deletions.getLast().getLeaderEpoch();
        return log.isKept() || hasMissedPurge ? null : log.id().topic();
    }

    /** Returns a topic that exists or is kept. */
    @Nullable
    TopicImage topic(Uuid id) {
        KeptTopic kept = image.deletions().kept(id);
        return kept == null ? image.topics().topic(id) : kept.topic();
    }

    /** Whether a topic that has logs was both created and deleted after the image, and can be kept. */
    boolean wasCreatedAndDeleted(Uuid id) {
        return keepsTopics() && topic(id) == null && !image.deletions().isPurged(id)
                && logsById.getOrDefault(id, List.of()).stream().allMatch(StoredLog::isKept);
    }

    private boolean keepsTopics() {
        return image.features().level(KnownFeatures.METADATA_VERSION) >= KnownFeatures.WITH_DELETED_TOPICS;
    }

    /** Only releases that keep topics rename logs; under a lower level, another name is a conflict. */
    private boolean hasLeftItsName(TopicImage topic) {
        List<StoredLog> logs = logsById.getOrDefault(topic.id(), List.of());
        return keepsTopics() && !logs.isEmpty()
                && logs.stream().allMatch(each -> each.isKept() || !each.id().topic().equals(topic.name()));
    }

    private void keep(TopicImage topic) {
        TopicKept.Builder event = TopicKept.newBuilder().setTopicId(UuidValues.of(topic.id())).setAtMs(atMs);
        Optional.ofNullable(image.mirrors().topic(topic.id())).ifPresent(event::setMirrored);
        apply(MetadataRecord.newBuilder().setTopicKept(event));
    }

    /** A broker that has only missed the deletion has its log under the old name, and in an old epoch. */
    private void undeleteIfUsed(KeptTopic kept) {
        logsById.getOrDefault(kept.id(), List.of()).stream()
                .filter(each -> !each.isKept() && (each.highestEpoch() > kept.leaderEpoch()
                        || !image.deletions().formerlyNamed(each.id().topic()).contains(kept.id())))
                .max(Comparator.comparingInt(StoredLog::highestEpoch))
                .ifPresentOrElse(newest -> undelete(kept, newest.id().topic()),
                        () -> undeleteIfInPlace(kept));
    }

    /**
     * Until its next record, an undeleted log looks like one whose broker has missed the deletion. If all logs look so,
     * the topic is served: the operator can repeat a deletion, but cannot undo the purge that follows it.
     */
    private void undeleteIfInPlace(KeptTopic kept) {
        List<StoredLog> logs = logsById.getOrDefault(kept.id(), List.of());
        if (logs.stream().allMatch(StoredLog::isKept))
            return;
        int replicas = 0;
        for (PartitionImage each : kept.topic().partitions())
            replicas += each.replicas().size();
        String name = logs.getFirst().id().topic();
        if (logs.size() >= replicas && Set.of(kept.id()).equals(idsByUsedName.get(name))
                && logs.stream().allMatch(each -> !each.isKept() && each.id().topic().equals(name)))
            undelete(kept, name);
        else
            findings.accept(LogDiscrepancy.MAYBE_UNDELETED, kept.name());
    }

    private void undelete(KeptTopic kept, String name) {
        if (image.topics().topic(name) != null) {
            findings.accept(LogDiscrepancy.CONFLICT, name + " with id " + kept.id());
            return;
        }
        apply(MetadataRecord.newBuilder().setTopicUndeleted(
                TopicUndeleted.newBuilder().setTopicId(UuidValues.of(kept.id())).setName(name)
                        .setAtMs(atMs)));
        MirroredTopicChanged mirrored = kept.event().getMirrored();
        boolean rejoinsMirror = name.equals(kept.name())
                && image.mirrors().mirror(mirrored.getMirror()) != null;
        if (kept.event().hasMirrored())
            apply(MetadataRecord.newBuilder().setMirroredTopicChanged(
                    rejoinsMirror ? mirrored : mirrored.toBuilder().clearMirror().setPromoted(true).build()));
        findings.accept(LogDiscrepancy.UNDELETED, name);
    }

    private void apply(MetadataRecord.Builder record) {
        image = image.replay(List.of(record.build()), image.endOffset()).after();
    }
}
