package io.tidemark.broker.console.topics;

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
import io.tidemark.common.admin.cluster.HiddenTopics;
import io.tidemark.common.admin.cluster.TopicLogs;
import io.tidemark.common.admin.cluster.TopicLogs.LogTotals;
import io.tidemark.common.admin.cluster.TopicSummary;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartitionInfo;

/** Lists topics and their partitions, and adds both. */
public final class TopicPages {
    private static final Map<String, ToLongFunction<TopicListRow>> COLUMNS = Map.of( //
            "partitions", row -> row.summary().partitions(), //
            "offsets", row -> row.totals().offsets(), //
            "size", row -> row.totals().localBytes(), //
            "remote", row -> row.totals().remoteBytes());

    public record TopicListRow(TopicSummary summary, LogTotals totals) {}

    public record TopicList(Paged<TopicListRow> topics, boolean withInternal, HiddenTopics hidden)
            implements
                View {}

    public record TopicDetails(TopicSummary summary, LogTotals totals, Paged<TopicPartitionInfo> partitions,
            TopicLogs logs) implements View {}

    public record CreateTopicForm() implements View {}

    public record AddPartitionsForm(TopicDescription topic) implements View {}

    private TopicPages() {}

    public static void addTo(Routes routes) {
        routes.page("topics", TopicPages::list);
        routes.page("topic", TopicPages::details);
        routes.page("topic-create",
                _ -> new FullPage(MenuItem.TOPICS, "Create topic", new CreateTopicForm()));
        routes.action("topic-create", TopicPages::create);
        routes.page("topic-grow", visit -> new FullPage(MenuItem.TOPICS, "Add partitions",
                new AddPartitionsForm(visit.cluster().topic(visit.require("name")))));
        routes.action("topic-grow", TopicPages::addPartitions);
        TopicDeletionPages.addTo(routes);
        TopicConfigPages.addTo(routes);
    }

    private static PageResult list(Visit visit) throws CommandException {
        ClusterClient cluster = visit.cluster();
        boolean withInternal = visit.flag("internal");
        List<String> names = Paged.filter(visit, cluster.topicNames(withInternal), name -> name);
        return new FullPage(MenuItem.TOPICS, "Topics",
                new TopicList(Paged.sorted(visit, names, some -> rows(cluster, some), COLUMNS), withInternal,
                        HiddenTopics.in(List.of(visit.ownStatus(HiddenTopics.request(withInternal))))));
    }

    private static List<TopicListRow> rows(ClusterClient cluster, List<String> names)
            throws CommandException {
        Map<String, TopicDescription> topics = cluster.existingTopics(names, null);
        TopicLogs logs = TopicLogs.read(cluster, topics.values());
        return new TreeMap<>(topics).values().stream()
                .map(each -> new TopicListRow(TopicSummary.of(each), logs.totals(each))).toList();
    }

    private static PageResult details(Visit visit) throws CommandException {
        TopicDescription topic = visit.cluster().topic(visit.require("name"));
        TopicLogs logs = TopicLogs.read(visit.cluster(), List.of(topic));
        return new FullPage(MenuItem.TOPICS, topic.name(), new TopicDetails(TopicSummary.of(topic),
                logs.totals(topic), Paged.of(visit, topic.partitions()), logs));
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
}
