package io.tidemark.broker.console.topics;

import io.tidemark.broker.console.web.MenuItem;
import io.tidemark.broker.console.web.PageResult;
import io.tidemark.broker.console.web.PageResult.FullPage;
import io.tidemark.broker.console.web.Paged;
import io.tidemark.broker.console.web.Routes;
import io.tidemark.broker.console.web.View;
import io.tidemark.broker.console.web.Visit;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.TopicLogs;
import io.tidemark.common.admin.cluster.TopicLogs.LogTotals;
import io.tidemark.common.admin.cluster.TopicSummary;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartitionInfo;

/** The list of topics, and the partitions of one. */
public final class TopicPages {
    private static final Map<String, ToLongFunction<TopicListRow>> COLUMNS = Map.of( //
            "partitions", row -> row.summary().partitions(), //
            "offsets", row -> row.totals().offsets(), //
            "size", row -> row.totals().localBytes(), //
            "remote", row -> row.totals().remoteBytes());

    public record TopicListRow(TopicSummary summary, LogTotals totals) {}

    public record TopicList(Paged<TopicListRow> topics, boolean withInternal) implements View {}

    public record TopicDetails(TopicSummary summary, LogTotals totals, Paged<TopicPartitionInfo> partitions,
            TopicLogs logs) implements View {}

    private TopicPages() {}

    public static void addTo(Routes routes) {
        routes.page("topics", TopicPages::list);
        routes.page("topic", TopicPages::details);
        TopicLifecyclePages.addTo(routes);
        EmptyTopicPages.addTo(routes);
        TopicConfigPages.addTo(routes);
    }

    private static PageResult list(Visit visit) throws CommandException {
        ClusterClient cluster = visit.cluster();
        boolean withInternal = visit.flag("internal");
        List<String> names = Paged.filter(visit, cluster.topicNames(withInternal), name -> name);
        return new FullPage(MenuItem.TOPICS, "Topics",
                new TopicList(Paged.sorted(visit, names, some -> rows(cluster, some), COLUMNS),
                        withInternal));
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
}
