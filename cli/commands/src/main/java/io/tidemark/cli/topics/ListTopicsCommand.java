package io.tidemark.cli.topics;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.DeletedTopicSummary;
import io.tidemark.common.admin.cluster.DeletedTopicsClient;
import io.tidemark.common.admin.cluster.HiddenTopics;
import io.tidemark.common.admin.cluster.MetadataFreshness;
import io.tidemark.common.admin.cluster.TopicLogs;
import io.tidemark.common.admin.cluster.TopicLogs.DiskUsage;
import io.tidemark.common.admin.cluster.TopicSummary;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.JsonLines.Inline;
import io.tidemark.common.admin.text.Table;
import io.tidemark.common.admin.text.Wording;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.clients.admin.TopicDescription;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists topics with their sizes, and their under-replicated and leaderless partitions. */
@Command(name = "list", aliases = "ls", description = "Lists the topics with their sizes and their numbers of under-replicated partitions.", footer = {
    "", "Example:", "  tidemark topics list -b 127.0.0.1:9092"})
final class ListTopicsCommand extends ConnectingCommand {
    @Option(names = "--internal", description = "Include internal topics.")
    private boolean internal;

    @Option(names = "--deleted", description = "List the deleted topics that can be undeleted instead.")
    private boolean deleted;

    @Option(names = "--json", description = "One JSON object per line for each topic.")
    private boolean json;

    /** A line of the list. The usage is null if no broker reports it. */
    record ListedTopic(@Inline TopicSummary summary, @Inline @Nullable DiskUsage usage) {}

    @Override
    public Integer call() throws CommandException {
        if (deleted)
            return listDeleted();
        List<ListedTopic> topics;
        HiddenTopics hidden;
        MetadataFreshness freshness;
        try (ClusterClient clusterClient = options.connect()) {
            freshness = clusterClient.checkFreshness();
            topics = read(clusterClient);
            hidden = HiddenTopics.read(clusterClient, internal);
        }
        if (json)
            topics.forEach(new JsonLines(out())::write);
        else
            print(topics, hidden, out());
        hidden.notice().ifPresent((json ? err() : out())::println);
        freshness.require();
        return 0;
    }

    private int listDeleted() throws CommandException {
        List<DeletedTopicSummary> topics;
        MetadataFreshness freshness;
        try (ClusterClient clusterClient = options.connect()) {
            freshness = clusterClient.checkFreshness();
            topics = DeletedTopicsClient.open(clusterClient).allWithSizes();
        }
        if (json) {
            topics.forEach(new JsonLines(out())::write);
        } else {
            Table table = new Table("TOPIC", "ID", "PARTITIONS", "SIZE", "DELETED", "KEPT UNTIL", "NAME");
            topics.forEach(
                    each -> table.row(each.topic(), each.id(), each.partitions(), each.size(Wording::bytes),
                            time(each.deletedAtMs()),
                            time(each.keptUntilMs()), each.nameTaken() ? "taken" : "free"));
            table.print(out(), "");
            out().println(topics.isEmpty() ? "No deleted topics"
                    : ConsoleText.count(topics.size(), "deleted topic"));
        }
        freshness.require();
        return 0;
    }

    private static String time(long epochMs) {
        return Instant.ofEpochMilli(epochMs).truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private List<ListedTopic> read(ClusterClient clusterClient) throws CommandException {
        Collection<TopicDescription> topics = clusterClient.topics(clusterClient.topicNames(internal));
        TopicLogs logs = TopicLogs.read(clusterClient, topics);
        return topics.stream().sorted(Comparator.comparing(TopicDescription::name))
                .map(each -> new ListedTopic(TopicSummary.of(each), logs.diskUsage(each).orElse(null)))
                .toList();
    }

    static void print(List<ListedTopic> topics, HiddenTopics hidden, PrintWriter out) {
        Table table = new Table("TOPIC", "PARTITIONS", "REPLICAS", "UNDER-REPLICATED", "WITHOUT LEADER",
                "SIZE");
        for (ListedTopic each : topics) {
            TopicSummary topic = each.summary();
            table.row(topic.topic(), topic.partitions(), topic.replicas(), topic.underReplicated(),
                    topic.withoutLeader() == 0 ? null : topic.withoutLeader(), size(each.usage()));
        }
        table.print(out, "");
        if (!topics.isEmpty() || hidden.isEmpty())
            out.println(total(topics.stream().map(ListedTopic::summary).toList()));
    }

    private static @Nullable String size(@Nullable DiskUsage usage) {
        return usage == null ? null
                : (usage.diskBytesComplete() ? "" : "at least ") + Wording.bytes(usage.diskBytes());
    }

    private static String total(List<TopicSummary> topics) {
        if (topics.isEmpty())
            return "No topics";
        int underReplicated = topics.stream().mapToInt(TopicSummary::underReplicated).sum();
        return "%s, %s, %s".formatted(ConsoleText.count(topics.size(), "topic"),
                ConsoleText.count(topics.stream().mapToInt(TopicSummary::partitions).sum(), "partition"),
                underReplicated == 0 ? "all in sync" : underReplicated + " under-replicated");
    }
}
