package io.tidemark.testing.system.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tidemark.testing.cluster.SteadyProducer;
import io.tidemark.testing.cluster.TidemarkCluster;
import io.tidemark.testing.system.monitoring.Prometheus.Sample;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs each query of the dashboard as Grafana does, while clients write and read. */
class DashboardIT {
    private static final Pattern LABEL = Pattern.compile("\\{\\{(\\w+)}}");

    /** Panels of what the clients do in this test; elsewhere 0 is a good value. */
    private static final List<String> BUSY = List.of("Nodes that answer", "Active controllers",
            "Records written",
            "Bytes written", "Bytes read", "Bytes written by user", "Bytes read by user",
            "Requests", "Members", "Backlog", "Size of topics",
            "Partitions led",
            "Replication", "CPU", "Connections", "Open files");

    @TempDir
    private Path home;

    /** One query of a panel. */
    private record Query(String panel, String expression, String legend) {}

    private static List<Query> queries() throws IOException {
        List<Query> queries = new ArrayList<>();
        JsonNode dashboard = new ObjectMapper()
                .readTree(Prometheus.FILES.resolve("grafana-dashboard.json").toFile());
        for (JsonNode panel : dashboard.path("panels")) {
            for (JsonNode target : panel.path("targets"))
                queries.add(new Query(panel.path("title").asText(), target.path("expr").asText(),
                        target.path("legendFormat").asText()));
        }
        return queries;
    }

    @Test
    void eachPanelHasData() throws Exception {
        assumeTrue(Prometheus.isInstalled(), "needs prometheus, as in Debian's package of that name");
        try (MonitoredCluster cluster = new MonitoredCluster(home, TidemarkCluster.PATIENT)) {
            String bootstrap = cluster.nodes().bootstrapServers();
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
                admin.createTopics(List.of(new NewTopic("orders", 3, (short) 3))).all().get();
                admin.alterShareGroupOffsets("workers", Map.of(new TopicPartition("orders", 0), 0L)).all()
                        .get();
            }
            try (SteadyProducer producer = new SteadyProducer(bootstrap, "orders", 3,
                    SteadyProducer.DEFAULT_REQUEST_TIMEOUT_MS);
                    KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                            Map.of("bootstrap.servers", bootstrap, "group.id", "billing"),
                            new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
                consumer.subscribe(List.of("orders"));
                for (Query each : queries())
                    check(each, cluster.prometheus(), consumer);
                producer.finish();
            }
        }
    }

    /** Reads on while the nodes' pages do not have the values yet. */
    private static void check(Query query, Prometheus prometheus, KafkaConsumer<?, ?> consumer)
            throws Exception {
        String expression = query.expression().replace("$__rate_interval", "10s").replace("$node", ".*")
                .replace(" < +Inf", ""); // A disk that does not fill up has no line.
        List<Sample> samples = prometheus.await(expression, found -> {
            consumer.poll(Duration.ofMillis(100));
            return found.stream().anyMatch(each -> each.value() >= (BUSY.contains(query.panel()) ? 1e-6 : 0));
        });
        List<String> labels = LABEL.matcher(query.legend()).results().map((MatchResult each) -> each.group(1))
                .toList();
        assertThat(samples).as(query.panel()).allSatisfy(each -> assertThat(each.labels()).containsKeys(
                labels.toArray(String[]::new)));
    }
}
