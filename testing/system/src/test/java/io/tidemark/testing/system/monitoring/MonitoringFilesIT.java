package io.tidemark.testing.system.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.id.RedriveGroup;
import io.tidemark.common.tls.TestAuthority;
import io.tidemark.testing.cluster.FreePorts;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.SystemCommand;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a node has each metric that the dashboard and the alerts use. */
class MonitoringFilesIT {
    private static final Path FILES = Path.of(System.getProperty("tidemark.root", "../.."), "deploy",
            "monitoring");
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");
    private static final Pattern METRIC = Pattern.compile("\\b(?:kafka|tidemark|jvm|process)_[a-z0-9_]+");
    private static final Pattern FAMILY = Pattern.compile("(?m)^# TYPE (\\S+) ");

    private static final String SETTINGS = """
            offsets.topic.replication.factor=1
            offsets.topic.num.partitions=1
            share.coordinator.state.topic.num.partitions=1
            listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:SSL
            remote.log.storage.system.enable=true
            backup.interval.ms=0
            """;
    private static final int PATIENCE_S = 30;
    private static final int POLL_MS = 100;

    @TempDir
    private Path home;

    @Test
    void eachMetricOfTheDashboardAndTheAlertsIsOnTheNodesPage() throws Exception {
        Set<String> used = new TreeSet<>(metricsOf("alerts.yml"));
        used.addAll(metricsOf("grafana-dashboard.json"));
        assertThat(used).hasSizeGreaterThan(20);
        TestAuthority authority = new TestAuthority("authority");
        List<Integer> ports = FreePorts.take(2);
        int port = ports.getFirst();
        try (TidemarkCluster cluster = TidemarkCluster.create(home, LAUNCHER, 1,
                "metrics.listener=127.0.0.1:" + port + "\nhttp.listener=http://127.0.0.1:" + ports.getLast()
                        + "\nbackup.url=" + home.toUri()
                        + "\nremote.log.storage.url=" + home.toUri() + "\n"
                        + authority.settings(home, authority.issue("CN=node")) + SETTINGS);
                TidemarkCluster source = TidemarkCluster.create(Files.createDirectory(home.resolve("source")),
                        LAUNCHER, 1, "")) {
            cluster.startAll();
            commitOffset(cluster.bootstrapServers());
            mirrorTopic(source, cluster);
            long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
            while (!familiesAt(port).containsAll(used) && System.nanoTime() < end)
                Pause.ms(POLL_MS);
            assertThat(familiesAt(port)).containsAll(used);
        }
    }

    /** Creates topics and groups, since the page has only metrics with a value. */
    private static void commitOffset(String bootstrapServers) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers))) {
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1),
                    new NewTopic("schedules", 1, (short) 1)
                            .configs(Map.of("scheduler.enable", "true", "cleanup.policy", "compact"))))
                    .all().get();
            admin.alterConsumerGroupOffsets("billing",
                    Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0))).all().get();
            admin.alterShareGroupOffsets("workers", Map.of(new TopicPartition("orders", 0), 0L)).all().get();
            admin.alterConsumerGroupOffsets(RedriveGroup.of("workers"),
                    Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0, RedriveGroup.MARK)))
                    .all()
                    .get();
        }
    }

    private static void mirrorTopic(TidemarkCluster source, TidemarkCluster target) throws Exception {
        source.startAll();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", source.bootstrapServers()))) {
            admin.createTopics(List.of(new NewTopic("copied", 1, (short) 1))).all().get();
        }
        assertThat(SystemCommand.failureOf(List.of(LAUNCHER.toString(), "mirror", "create", "old", "--from",
                source.bootstrapServers(), "--bootstrap-server", target.bootstrapServers()))).isNull();
    }

    private static Set<String> metricsOf(String file) throws IOException {
        return METRIC.matcher(Files.readString(FILES.resolve(file))).results().map(MatchResult::group)
                .collect(Collectors.toSet());
    }

    private static Set<String> familiesAt(int port) throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            String page = client.send(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/metrics")).build(),
                    HttpResponse.BodyHandlers.ofString()).body();
            return FAMILY.matcher(page).results().map(each -> each.group(1)).collect(Collectors.toSet());
        }
    }
}
