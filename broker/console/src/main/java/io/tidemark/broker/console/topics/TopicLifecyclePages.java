package io.tidemark.broker.console.topics;

import io.tidemark.broker.console.web.Href;
import io.tidemark.broker.console.web.MenuItem;
import io.tidemark.broker.console.web.PageResult;
import io.tidemark.broker.console.web.PageResult.FullPage;
import io.tidemark.broker.console.web.PageResult.SeeOther;
import io.tidemark.broker.console.web.Routes;
import io.tidemark.broker.console.web.View;
import io.tidemark.broker.console.web.Visit;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.DeletedTopicsClient;
import io.tidemark.common.admin.cluster.DeletionForecast;
import io.tidemark.common.admin.cluster.TopicLogs;
import io.tidemark.common.admin.cluster.TopicLogs.LogTotals;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.acl.AclOperation;

/** Creates and deletes topics, and adds partitions to them. */
public final class TopicLifecyclePages {
    public record CreateTopicForm() implements View {}

    public record AddPartitionsForm(TopicDescription topic) implements View {}

    public record DeleteTopicForm(TopicDescription topic, LogTotals totals,
            DeletionForecast forecast) implements View {
        public long keptMs() {
            return forecast.keptMs(topic.topicId());
        }
    }

    private TopicLifecyclePages() {}

    static void addTo(Routes routes) {
        routes.page("topic-create",
                _ -> new FullPage(MenuItem.TOPICS, "Create topic", new CreateTopicForm()));
        routes.action("topic-create", TopicLifecyclePages::create);
        routes.page("topic-grow", visit -> new FullPage(MenuItem.TOPICS, "Add partitions",
                new AddPartitionsForm(visit.cluster().topic(visit.require("name")))));
        routes.action("topic-grow", TopicLifecyclePages::addPartitions);
        routes.page("topic-delete", TopicLifecyclePages::previewDeletion);
        routes.action("topic-delete", TopicLifecyclePages::delete);
        DeletedTopicPages.addTo(routes);
    }

    private static PageResult create(Visit visit) throws CommandException {
        NewTopic topic = new NewTopic(visit.require("name").strip(),
                visit.number("partitions", 1, Integer.MAX_VALUE).map(Long::intValue),
                visit.number("replicas", 1, Short.MAX_VALUE).map(Long::shortValue))
                .configs(configs(visit.text("configs")));
        visit.cluster().await(visit.cluster().admin().createTopics(List.of(topic)).all());
        return new SeeOther(Href.topic(topic.name()), "Created " + topic.name());
    }

    private static Map<String, String> configs(String lines) throws CommandException {
        Map<String, String> configs = new HashMap<>();
        for (String line : lines.lines().filter(each -> !each.isBlank()).toList()) {
            String[] pair = line.split("=", 2);
            if (pair.length < 2 || configs.put(pair[0].strip(), pair[1].strip()) != null)
                throw new CommandException("Write each setting once, as key=value: '" + line + "'");
        }
        return configs;
    }

    private static PageResult addPartitions(Visit visit) throws CommandException {
        String name = visit.require("name");
        visit.requireConfirmation(name);
        int count = visit.number("partitions", 1, Integer.MAX_VALUE)
                .orElseThrow(() -> new CommandException("Enter the new number of partitions")).intValue();
        visit.cluster().await(visit.cluster().admin()
                .createPartitions(Map.of(name, NewPartitions.increaseTo(count))).all());
        return new SeeOther(Href.topic(name), name + " has " + count + " partitions");
    }

    private static PageResult previewDeletion(Visit visit) throws CommandException {
        TopicDescription topic = visit.cluster().topic(visit.require("name"), AclOperation.DELETE);
        return new FullPage(MenuItem.TOPICS, "Delete topic",
                new DeleteTopicForm(topic, TopicLogs.read(visit.cluster(), List.of(topic)).totals(topic),
                        DeletionForecast.of(visit.cluster(), List.of(topic))));
    }

    /** Deletes the topic that was shown, and not one that has taken its name since. */
    private static PageResult delete(Visit visit) throws CommandException {
        ClusterClient cluster = visit.cluster();
        TopicDescription topic = cluster.topic(visit.require("name"), AclOperation.DELETE);
        visit.requireConfirmation(topic.name());
        if (!topic.topicId().toString().equals(visit.require("id")))
            throw new CommandException(
                    "Nothing was deleted: the topic has been created again since this page was loaded");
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
}
