package io.tidemark.cli.topics;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tidemark.cli.show.BrokerIdList;
import io.tidemark.cli.show.ConsoleText;
import io.tidemark.cli.show.Table;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartitionInfo;

/** A topic with its partitions and configs. */
record DescribedTopic(TopicDescription topic, List<ConfigEntry> configs) {
    void print(PrintWriter out) {
        TopicSummary summary = TopicSummary.of(topic);
        out.println("%s: %s, %s of each, id %s".formatted(topic.name(),
                ConsoleText.count(summary.partitions(), "partition"),
                ConsoleText.count(summary.replicas(), "replica"),
                topic.topicId()));
        Table partitions = new Table("PARTITION", "LEADER", "REPLICAS", "IN SYNC", "OUT OF SYNC");
        for (TopicPartitionInfo each : topic.partitions())
            partitions.row(each.partition(),
                    TopicSummary.hasLeader(each) ? Integer.toString(each.leader().id()) : "none",
                    BrokerIdList.text(TopicSummary.ids(each.replicas())),
                    BrokerIdList.text(TopicSummary.ids(each.isr())),
                    BrokerIdList.text(TopicSummary.outOfSync(each)));
        partitions.print(out, "  ");
        Table settings = new Table("CONFIG", "VALUE", "SET FOR");
        configs.forEach(each -> settings.row(each.name(), shownValue(each), setFor(each)));
        settings.print(out, "  ");
    }

    void writeJson(JsonGenerator json) throws IOException {
        json.writeStringField("topic", topic.name());
        json.writeStringField("id", topic.topicId().toString());
        json.writeBooleanField("internal", topic.isInternal());
        json.writeArrayFieldStart("partitions");
        for (TopicPartitionInfo each : topic.partitions())
            writePartition(json, each);
        json.writeEndArray();
        json.writeObjectFieldStart("configs");
        for (ConfigEntry each : configs)
            json.writeStringField(each.name(), each.value());
        json.writeEndObject();
    }

    private static void writePartition(JsonGenerator json, TopicPartitionInfo partition) throws IOException {
        json.writeStartObject();
        json.writeNumberField("partition", partition.partition());
        if (TopicSummary.hasLeader(partition))
            json.writeNumberField("leader", partition.leader().id());
        else
            json.writeNullField("leader");
        BrokerIdList.write(json, "replicas", TopicSummary.ids(partition.replicas()));
        BrokerIdList.write(json, "isr", TopicSummary.ids(partition.isr()));
        BrokerIdList.write(json, "outOfSync", TopicSummary.outOfSync(partition));
        json.writeEndObject();
    }

    private static String shownValue(ConfigEntry entry) {
        return entry.isSensitive() ? "(hidden)" : entry.value();
    }

    private static String setFor(ConfigEntry entry) {
        return switch (entry.source()) {
            case DYNAMIC_TOPIC_CONFIG -> "this topic";
            case DYNAMIC_DEFAULT_BROKER_CONFIG -> "the cluster";
            default -> "the broker";
        };
    }
}
