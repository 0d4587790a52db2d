package io.tidemark.broker.console.topics;

import io.tidemark.broker.console.web.Formats;
import io.tidemark.broker.console.web.Href;
import io.tidemark.broker.console.web.MenuItem;
import io.tidemark.broker.console.web.PageResult;
import io.tidemark.broker.console.web.PageResult.FullPage;
import io.tidemark.broker.console.web.PageResult.SeeOther;
import io.tidemark.broker.console.web.Routes;
import io.tidemark.broker.console.web.View;
import io.tidemark.broker.console.web.Visit;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.DeletionForecast;
import io.tidemark.common.admin.cluster.LogOffsets;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.records.Deletion;
import io.tidemark.common.admin.records.RecordDeleter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;

/** Deletes the records that a topic had when the user saw the preview. */
public final class EmptyTopicPages {
    private static final Pattern OFFSET = Pattern.compile("\\d{1,18}");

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

    private EmptyTopicPages() {}

    static void addTo(Routes routes) {
        routes.page("topic-empty", EmptyTopicPages::preview);
        routes.action("topic-empty", EmptyTopicPages::empty);
    }

    private static TopicDescription topic(Visit visit) throws CommandException {
        TopicDescription topic = visit.cluster().topic(visit.require("name"), AclOperation.DELETE);
        RecordDeleter.checkPolicy(visit.cluster(), topic.name());
        return topic;
    }

    private static PageResult preview(Visit visit) throws CommandException {
        TopicDescription topic = topic(visit);
        List<TopicPartition> partitions = TopicPartitions.of(topic);
        LogOffsets offsets = new LogOffsets(visit.cluster());
        return new FullPage(MenuItem.TOPICS, "Empty topic",
                new EmptyTopicForm(topic,
                        Deletion.of(offsets.earliest(partitions), offsets.latest(partitions)),
                        DeletionForecast.of(visit.cluster(), List.of(topic)).remainingCopies()));
    }

    private static PageResult empty(Visit visit) throws CommandException {
        TopicDescription topic = topic(visit);
        visit.requireConfirmation(topic.name());
        if (!topic.topicId().toString().equals(visit.require("id")))
            throw new CommandException(
                    "Nothing was deleted: the topic has been created again since this page was loaded");
        Map<TopicPartition, Long> ends = ends(topic, visit.require("ends"));
        EmptyTopicForm done = new EmptyTopicForm(topic,
                Deletion.of(new LogOffsets(visit.cluster()).earliest(List.copyOf(ends.keySet())), ends),
                List.of());
        visit.audit("empties topic " + topic.name() + " of " + done.total());
        RecordDeleter.delete(visit.cluster(), topic.name(), done.deletions());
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
