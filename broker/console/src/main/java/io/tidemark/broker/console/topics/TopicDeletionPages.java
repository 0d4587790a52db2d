package io.tidemark.broker.console.topics;

import io.tidemark.broker.api.AuditDraft;
import io.tidemark.broker.console.web.Formats;
import io.tidemark.broker.console.web.Href;
import io.tidemark.broker.console.web.MenuItem;
import io.tidemark.broker.console.web.PageResult;
import io.tidemark.broker.console.web.PageResult.FullPage;
import io.tidemark.broker.console.web.PageResult.SeeOther;
import io.tidemark.broker.console.web.Paged;
import io.tidemark.broker.console.web.Routes;
import io.tidemark.broker.console.web.View;
import io.tidemark.broker.console.web.Visit;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.DeletedTopicSummary;
import io.tidemark.common.admin.cluster.DeletedTopicsClient;
import io.tidemark.common.admin.cluster.DeletionForecast;
import io.tidemark.common.admin.cluster.LogOffsets;
import io.tidemark.common.admin.cluster.TopicLogs;
import io.tidemark.common.admin.cluster.TopicLogs.LogTotals;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.records.Deletion;
import io.tidemark.common.admin.records.RecordDeleter;
import io.tidemark.common.admin.schedules.StrandedSchedules;
import io.tidemark.common.audit.AuditResource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;

/** Deletes topics or their records, and lists, undeletes and purges deleted topics. */
public final class TopicDeletionPages {

    private static final Pattern OFFSET = Pattern.compile("\\d{1,18}");

    public record DeleteTopicForm(TopicDescription topic, LogTotals totals,
            DeletionForecast forecast, List<String> scheduleWarnings) implements View {
        public long keptMs() {
            return forecast.keptMs(topic.topicId());
        }
    }

    public record DeletedTopicList(Paged<DeletedTopicSummary> topics) implements View {}

    public record UndeleteTopicForm(DeletedTopicSummary topic) implements View {}

    public record PurgeTopicForm(DeletedTopicSummary topic, List<String> copies) implements View {}

    /** Has a deletion for each partition, in their order. */
    public record EmptyTopicForm(TopicDescription topic, List<Deletion> deletions,
            List<String> copies) implements View {
        public String ends() {
            return deletions.stream().map(each -> Long.toString(each.before()))
                    .collect(Collectors.joining(","));
        }

        public String total() {
            return Formats.count(deletions.stream().mapToLong(Deletion::records).sum(), "offset");
        }
    }

    private TopicDeletionPages() {}

    static void addTo(Routes routes) {
        routes.page("topic-delete", TopicDeletionPages::previewDeletion);
        routes.action("topic-delete", TopicDeletionPages::delete);
        routes.page("topics-deleted", visit -> new FullPage(MenuItem.TOPICS, "Deleted topics",
                new DeletedTopicList(
                        Paged.byName(visit,
                                DeletedTopicsClient.open(visit.cluster()).allWithSizes().reversed(),
                                DeletedTopicSummary::topic))));
        routes.page("topic-undelete", visit -> new FullPage(MenuItem.TOPICS, "Undelete topic",
                new UndeleteTopicForm(find(visit))));
        routes.action("topic-undelete", TopicDeletionPages::undelete);
        routes.page("topic-purge", TopicDeletionPages::previewPurge);
        routes.action("topic-purge", TopicDeletionPages::purge);
        routes.page("topic-empty", TopicDeletionPages::previewEmptying);
        routes.action("topic-empty", TopicDeletionPages::empty);
    }

    private static PageResult previewDeletion(Visit visit) throws CommandException {
        TopicDescription topic = visit.cluster().topic(visit.require("name"), AclOperation.DELETE);
        List<String> names = List.of(topic.name());
        return new FullPage(MenuItem.TOPICS, "Delete topic",
                new DeleteTopicForm(topic, TopicLogs.read(visit.cluster(), List.of(topic)).totals(topic),
                        DeletionForecast.of(visit.cluster(), List.of(topic)),
                        StrandedSchedules.of(visit.cluster(), names, visit.clock()).warnings(names)));
    }

    private static PageResult delete(Visit visit) throws CommandException {
        ClusterClient cluster = visit.cluster();
        TopicDescription topic = cluster.topic(visit.require("name"), AclOperation.DELETE);
        requireConfirmed(visit, topic);
        // The disks may have filled since the form was shown.
        List<String> sentences = new ArrayList<>(List.of("Deleted " + topic.name()));
        if (!visit.flag("purge"))
            sentences.addAll(DeletionForecast.of(cluster, List.of(topic)).earlyPurges());
        cluster.await(
                cluster.admin().deleteTopics(TopicCollection.ofTopicIds(List.of(topic.topicId()))).all());
        if (visit.flag("purge"))
            DeletedTopicsClient.open(cluster).purgeDeleted(topic);
        return new SeeOther(Href.to("topics"), String.join(". ", sentences));
    }

    /** Requires the topic that was shown, and not one that has taken its name since. */
    private static void requireConfirmed(Visit visit, TopicDescription topic) throws CommandException {
        visit.requireConfirmation(topic.name());
        if (!topic.topicId().toString().equals(visit.require("id")))
            throw new CommandException(
                    "Nothing was deleted: the topic has been created again since this page was loaded");
    }

    private static DeletedTopicSummary find(Visit visit) throws CommandException {
        return DeletedTopicsClient.open(visit.cluster()).find(visit.require("name"), visit.require("id"));
    }

    private static PageResult undelete(Visit visit) throws CommandException {
        String name = visit.require("as").strip();
        List<String> sentences = new ArrayList<>(List.of("Undeleted " + name));
        sentences.addAll(DeletedTopicsClient.open(visit.cluster())
                .undelete(visit.require("name"), visit.require("id"), name, false));
        return new SeeOther(Href.topic(name), String.join(". ", sentences));
    }

    private static PageResult previewPurge(Visit visit) throws CommandException {
        DeletedTopicSummary topic = find(visit);
        return new FullPage(MenuItem.TOPICS, "Purge topic", new PurgeTopicForm(topic,
                DeletionForecast.ofDeleted(visit.cluster(), List.of(topic)).remainingCopies()));
    }

    private static PageResult purge(Visit visit) throws CommandException {
        String name = visit.require("name");
        visit.requireConfirmation(name);
        DeletedTopicsClient.open(visit.cluster()).purge(name, visit.require("id"));
        return new SeeOther(Href.to("topics-deleted"), "Purged " + name);
    }

    private static TopicDescription topicToEmpty(Visit visit) throws CommandException {
        TopicDescription topic = visit.cluster().topic(visit.require("name"), AclOperation.DELETE);
        RecordDeleter.checkPolicy(visit.cluster(), topic.name());
        return topic;
    }

    private static PageResult previewEmptying(Visit visit) throws CommandException {
        TopicDescription topic = topicToEmpty(visit);
        List<TopicPartition> partitions = TopicPartitions.of(topic);
        LogOffsets offsets = new LogOffsets(visit.cluster());
        return new FullPage(MenuItem.TOPICS, "Empty topic",
                new EmptyTopicForm(topic,
                        Deletion.of(offsets.earliest(partitions), offsets.latest(partitions)),
                        DeletionForecast.of(visit.cluster(), List.of(topic)).remainingCopies()));
    }

    /** Deletes the records that the topic had when the user saw the preview. */
    private static PageResult empty(Visit visit) throws CommandException {
        TopicDescription topic = topicToEmpty(visit);
        requireConfirmed(visit, topic);
        Map<TopicPartition, Long> ends = ends(topic, visit.require("ends"));
        EmptyTopicForm done = new EmptyTopicForm(topic,
                Deletion.of(new LogOffsets(visit.cluster()).earliest(List.copyOf(ends.keySet())), ends),
                List.of());
        RecordDeleter.delete(visit.cluster(), topic.name(), done.deletions());
        visit.audit(AuditDraft.change(AuditResource.topic(topic.name()),
                "empties topic " + topic.name() + " of " + done.total()));
        return new SeeOther(Href.topic(topic.name()), "Deleted " + done.total() + " of " + topic.name());
    }

    private static Map<TopicPartition, Long> ends(TopicDescription topic, String list)
            throws CommandException {
        Map<TopicPartition, Long> ends = new HashMap<>();
        for (String each : list.split(",", topic.partitions().size())) {
            if (!OFFSET.matcher(each).matches())
                throw new CommandException("The preview is malformed; load it again");
            ends.put(new TopicPartition(topic.name(), ends.size()), Long.parseLong(each));
        }
        return ends;
    }
}
