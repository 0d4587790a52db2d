package io.tidemark.common.admin.cluster;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.status.DeletedTopicsPart;
import io.tidemark.common.status.DeletedTopicsRequest;
import io.tidemark.common.status.DeletedTopicsResponse;
import io.tidemark.common.status.DeletionOutlook;
import io.tidemark.common.status.DisplacedTopic;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.TopicOutlook;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;

/**
 * What the brokers expect of deleting or erasing some topics: whether they can be undeleted, which older ones are purged
 * for them, and which stores keep their records. Each broker knows only its own disks, so the worst answer counts.
 */
public final class DeletionForecast {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** The most topics or brokers that a sentence names. */
    private static final int MAX_NAMES = 5;

    private static final String VERSIONS = " has versioning or Object Lock, it keeps deleted objects until its"
            + " lifecycle rule removes them, and without a rule forever.";

    /** The names of the topics by their ids. */
    private final Map<Uuid, String> topics;
    private final Map<Node, NodeStatusResult> results;
    private final List<DeletedTopicsResponse> answers = new ArrayList<>();
    private final Map<Uuid, List<TopicOutlook>> outlooks = new HashMap<>();

    /** The brokers that have made no forecast. */
    private final SortedSet<Integer> unknownBrokers = new TreeSet<>();

    DeletionForecast(Map<Uuid, String> topics, Map<Node, NodeStatusResult> results) {
        this.topics = topics;
        this.results = results;
        results.forEach(this::add);
    }

    public static DeletionForecast of(ClusterClient cluster, Collection<TopicDescription> topics)
            throws CommandException {
        return read(cluster, byId(topics));
    }

    public static DeletionForecast ofDeleted(ClusterClient cluster, Collection<DeletedTopicSummary> topics)
            throws CommandException {
        Map<Uuid, String> names = new LinkedHashMap<>();
        topics.forEach(each -> names.put(Uuid.fromString(each.id()), each.topic()));
        return read(cluster, names);
    }

    private static DeletionForecast read(ClusterClient cluster, Map<Uuid, String> topics)
            throws CommandException {
        DeletedTopicsRequest.Builder request = DeletedTopicsRequest.newBuilder().setList(true);
        topics.keySet().stream().limit(NodeStatusApi.MAX_OUTLOOK_TOPICS)
                .forEach(each -> request.addOutlookOf(UuidValues.of(each)));
        try {
            return new DeletionForecast(topics, cluster.nodeStatusClient().ask(cluster.brokers(),
                    NodeStatusRequest.newBuilder().setDeletedTopics(request).build(), TIMEOUT));
        } catch (CommandException e) {
            if (Thread.currentThread().isInterrupted())
                throw e;
            // A deletion may be urgent, and needs no forecast.
            return new DeletionForecast(topics, Map.of(Node.noNode(), new NodeStatusResult.NotAnswered(
                    NodeStatusResult.Reason.DISCONNECTED, String.valueOf(e.getMessage()))));
        }
    }

    /** Returns the forecast for those of the topics that the cluster has agreed to delete. */
    public DeletionForecast only(Collection<TopicDescription> deleted) {
        return new DeletionForecast(byId(deleted), results);
    }

    private static Map<Uuid, String> byId(Collection<TopicDescription> topics) {
        Map<Uuid, String> names = new LinkedHashMap<>();
        topics.forEach(each -> names.put(each.topicId(), each.name()));
        return names;
    }

    /** Apache Kafka, and releases that keep no deleted topics, add nothing. */
    private void add(Node broker, NodeStatusResult result) {
        if (result instanceof NodeStatusResult.NotAnswered)
            unknownBrokers.add(broker.id());
        if (!result.part(DeletedTopicsPart.class).hasDeletedTopics())
            return;
        DeletedTopicsResponse answer = result.part(DeletedTopicsPart.class).getDeletedTopics();
        if (!answer.hasOutlook())
            unknownBrokers.add(broker.id());
        if (answer.getError().isEmpty())
            answers.add(answer);
        answer.getOutlook().getTopicsList().forEach(each -> outlooks
                .computeIfAbsent(UuidValues.toUuid(each.getTopicId()), _ -> new ArrayList<>()).add(each));
    }

    /** Returns for how long a topic can be undeleted at most; 0 if it is gone at once, or if no broker has told. */
    public long keptMs(Uuid topic) {
        return Topic.isInternal(topics.get(topic))
                || reason(topic, TopicOutlook::getNotKeptBecause).isPresent() ? 0
                        : answers.stream().mapToLong(DeletedTopicsResponse::getRetentionMs).min().orElse(0);
    }

    /** Returns whether some topic cannot be undeleted. */
    public boolean losesAny() {
        return topics.keySet().stream().anyMatch(each -> keptMs(each) == 0);
    }

    /** Says how the topics would be deleted, such as "permanently". */
    public String manner() {
        LongSummaryStatistics kept = topics.keySet().stream().mapToLong(this::keptMs).summaryStatistics();
        if (kept.getMax() == 0)
            return answers.isEmpty() && !unknownBrokers.isEmpty() ? "perhaps permanently" : "permanently";
        if (kept.getMin() == 0)
            return "in part permanently";
        return topics.keySet().stream().anyMatch(each -> risk(each).isPresent()) ? "perhaps permanently"
                : "and kept for up to " + Wording.duration(kept.getMin());
    }

    /** Returns a sentence for each reason why topics are gone at once, or may be gone early. */
    public List<String> earlyPurges() {
        Map<String, List<String>> bySentence = new LinkedHashMap<>();
        topics.forEach((id, name) -> (keptMs(id) == 0
                ? reason(id, TopicOutlook::getNotKeptBecause).map(why -> " cannot be undeleted, since " + why)
                : risk(id).map(why -> " may be purged at any time, since " + why))
                .ifPresent(rest -> bySentence.computeIfAbsent(rest, _ -> new ArrayList<>()).add(name)));
        return bySentence.entrySet().stream()
                .map(each -> names(each.getValue(), each.getValue().size()) + each.getKey() + ".").toList();
    }

    private Optional<String> risk(Uuid topic) {
        Optional<String> known = reason(topic, TopicOutlook::getAtRiskBecause);
        if (known.isPresent() || (unknownBrokers.isEmpty() && outlooks.containsKey(topic)))
            return known;
        return Optional.of("it is unknown whether a disk" + (unknownBrokers.isEmpty() ? ""
                : " of " + Wording.named("broker", unknownBrokers.stream().limit(MAX_NAMES).toList()))
                + " is nearly full");
    }

    private Optional<String> reason(Uuid topic, Function<TopicOutlook, String> field) {
        return outlooks.getOrDefault(topic, List.of()).stream().map(field).filter(each -> !each.isEmpty())
                .findFirst().map(ConsoleText::sanitize);
    }

    /** Returns a sentence about the deleted topics that are purged to make room, if there are any. */
    public List<String> displaced() {
        return answers.stream().map(DeletedTopicsResponse::getOutlook)
                .filter(each -> each.getDisplacedTotal() > 0)
                .max(Comparator.comparingInt(DeletionOutlook::getDisplacedTotal))
                .map(each -> "To make room, the cluster permanently purges "
                        + ConsoleText.count(each.getDisplacedTotal(), "older deleted topic")
                        + (each.getDisplacedList().isEmpty() ? "" : ": " + names(
                                each.getDisplacedList().stream().map(DisplacedTopic::getTopic).toList(),
                                each.getDisplacedTotal()))
                        + ".")
                .stream().toList();
    }

    /** Returns sentences about the stores that keep records after they are erased from the cluster. */
    public List<String> remainingCopies() {
        List<TopicOutlook> all = topics.keySet().stream()
                .flatMap(each -> outlooks.getOrDefault(each, List.of()).stream()).toList();
        if (all.isEmpty() && !unknownBrokers.isEmpty())
            return List.of(
                    "The brokers have not reported whether a backup or a versioned bucket still holds the records.");
        List<String> sentences = new ArrayList<>();
        List<TopicOutlook> saved = all.stream().filter(TopicOutlook::getInBackup).toList();
        answers.stream().map(DeletedTopicsResponse::getOutlook)
                .filter(each -> each.hasBackupRetentionMs() && !saved.isEmpty())
                .max(Comparator.comparing(DeletionOutlook::getBackupRetentionMs, Long::compareUnsigned))
                .ifPresent(backup -> sentences.addAll(
                        inBackup(backup, saved.stream().allMatch(TopicOutlook::getExcludedFromBackup))));
        if (all.stream().anyMatch(TopicOutlook::getTieredInBucket))
            sentences.add("If the bucket of the remote storage" + VERSIONS);
        return Collections.unmodifiableList(sentences);
    }

    private static List<String> inBackup(DeletionOutlook backup, boolean isExcluded) {
        long retentionMs = backup.getBackupRetentionMs();
        List<String> sentences = new ArrayList<>(List.of((isExcluded
                ? "Only restore points from before its entry in backup.exclude.topics can still hold the records"
                : "The backup still holds the records that its restore points have copied")
                + (retentionMs < 0 ? ", and these points never expire (backup.retention.ms is -1)."
                        : ", until these points expire after " + Wording.duration(retentionMs)
                                + " (backup.retention.ms), or the longer time with which they were made.")));
        if (retentionMs >= 0 && backup.getBackupOnRequest())
            sentences.add(
                    "Points expire only when a new one is made, which this cluster does only on request.");
        if (retentionMs >= 0 && !isExcluded)
            sentences.add("Later points can share their objects, so to meet a deadline run"
                    + " 'tidemark backup create --full' once the records are gone.");
        if (backup.getBackupInBucket())
            sentences.add("If the bucket of the backup" + VERSIONS);
        return sentences;
    }

    private static String names(List<String> known, int count) {
        List<String> words = new ArrayList<>();
        known.stream().limit(MAX_NAMES).forEach(each -> words.add("'" + ConsoleText.sanitize(each) + "'"));
        if (count > words.size())
            words.add(ConsoleText.number(count - words.size()) + " more");
        return Wording.list(words);
    }
}
