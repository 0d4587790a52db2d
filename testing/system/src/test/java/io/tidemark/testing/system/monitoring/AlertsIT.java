package io.tidemark.testing.system.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.testing.cluster.SystemCommand;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Brings about what alerts are for, and what none is for, and asks a real Prometheus which ones fire. */
class AlertsIT {
    /** A busy machine does not look like a failure, and the loss of the controllers is still noticed soon. */
    private static final String SETTINGS = """
            controller.quorum.election.timeout.ms=600
            controller.quorum.fetch.timeout.ms=600
            broker.session.timeout.ms=9000
            """;
    /** With {@link #COPIED_PER_SECOND}, copying takes longer than the alerts wait. */
    private static final int RECORDS = 10_000;
    private static final int RECORD_BYTES = 1_000;
    private static final String COPIED_PER_SECOND = "2MB";

    /** How many more files a node may open when it has few left. */
    private static final int FILES_LEFT = 20;

    @TempDir
    private Path home;

    @SuppressWarnings("NullAway.Init") // The test sets it.
    private MonitoredCluster cluster;

    @SuppressWarnings("NullAway.Init") // The test sets it.
    private Admin admin;

    @Test
    void alertsFireForTheirCausesAloneAndEndWithThem() throws Exception {
        assumeTrue(Prometheus.isInstalled(), "needs prometheus, as in Debian's package of that name");
        try (MonitoredCluster started = new MonitoredCluster(home, SETTINGS);
                Admin client = Admin
                        .create(Map.of("bootstrap.servers", started.nodes().bootstrapServers()))) {
            cluster = started;
            admin = client;
            // Until Prometheus has read the nodes, no controller seems to be active.
            awaitEndOf("ALERTS");
            operatorsWork();
            aGroupIsLate();
            aNodeHasFewFilesLeft();
            nodesAreKilled();
        }
    }

    /** No alert fires while replicas move, and none waits for so short a time that a restart of a node fires it. */
    private void operatorsWork() throws Exception {
        long since = System.nanoTime();
        replicasMove();
        assertThat(firedSince(since)).isEmpty();
        cluster.nodes().process(1).terminate();
        cluster.nodes().start(1);
        cluster.run("cluster", "status", "--wait", "60s");
        assertThat(firedSince(since)).noneMatch(alert -> !alert.startsWith(Prometheus.SOON));
        awaitEndOf("ALERTS");
    }

    /** Returns the names of the alerts that have fired. */
    private List<String> firedSince(long nanos) throws Exception {
        long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - nanos) + 1;
        return cluster.prometheus().query("max_over_time(" + firing() + "[" + seconds + "s])").stream()
                .map(each -> String.valueOf(each.labels().get("alertname"))).toList();
    }

    /** Returns the expression for the firing alerts with these labels, such as {@code topic=orders}. */
    private static String firing(String... labels) {
        return "ALERTS{alertstate=\"firing\"" + List.of(labels).stream()
                .map(each -> ", " + each.replace("=", "=\"") + "\"").collect(Collectors.joining()) + "}";
    }

    private void awaitSoon(String alert, String... labels) throws Exception {
        cluster.prometheus().await(
                firing(labels) + " and ALERTS{alertname=\"" + Prometheus.SOON + alert + "\"}",
                found -> !found.isEmpty());
    }

    private void awaitEndOf(String alerts) throws Exception {
        cluster.prometheus().await(alerts, List::isEmpty);
    }

    private void replicasMove() throws Exception {
        admin.createTopics(List.of(new NewTopic("moved", Map.of(0, List.of(1, 2))),
                new NewTopic("single", Map.of(0, List.of(1))))).all().get();
        try (Producer<byte[], byte[]> producer = producer()) {
            List<Future<RecordMetadata>> sent = new ArrayList<>();
            for (int i = 0; i < RECORDS; i++)
                sent.add(producer.send(new ProducerRecord<>("moved", new byte[RECORD_BYTES])));
            for (Future<RecordMetadata> each : sent)
                each.get();
        }
        cluster.run("reassign", "run", "--topics", "moved,single", "--brokers", "2,3", "--throttle",
                COPIED_PER_SECOND);
    }

    private Producer<byte[], byte[]> producer() {
        return new KafkaProducer<>(Map.of("bootstrap.servers", cluster.nodes().bootstrapServers()),
                new ByteArraySerializer(), new ByteArraySerializer());
    }

    private void aGroupIsLate() throws Exception {
        admin.createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(1, 2, 3)))
                .configs(Map.of("min.insync.replicas", "3")))).all().get();
        TopicPartition partition = new TopicPartition("orders", 0);
        long hourAgoMs = System.currentTimeMillis() - TimeUnit.HOURS.toMillis(1);
        try (Producer<byte[], byte[]> producer = producer()) {
            producer.send(new ProducerRecord<>("orders", 0, hourAgoMs, null, new byte[1])).get();
        }
        admin.alterConsumerGroupOffsets("billing", Map.of(partition, new OffsetAndMetadata(0))).all().get();
        awaitSoon("GroupLate", "consumergroup=billing", "topic=orders");
        admin.alterConsumerGroupOffsets("billing", Map.of(partition, new OffsetAndMetadata(1))).all().get();
        awaitEndOf(firing());
    }

    private void aNodeHasFewFilesLeft() throws Exception {
        long pid = cluster.nodes().process(1).pid();
        String[] open = Path.of("/proc", Long.toString(pid), "fd").toFile().list();
        assertThat(open).isNotEmpty();
        SystemCommand.run("prlimit --pid " + pid + " --nofile=" + (open.length + FILES_LEFT) + ":");
        awaitSoon("FewFilesLeft", "instance=" + cluster.instance(1));
        SystemCommand.run("prlimit --pid " + pid + " --nofile=" + 10 * open.length + ":");
        awaitEndOf(firing());
    }

    /** Broker 3 alone is in sync when it is lost, and broker 2 leads without its records. */
    private void nodesAreKilled() throws Exception {
        admin.createTopics(List.of(new NewTopic("lost", Map.of(0, List.of(3, 2)))
                .configs(Map.of("min.insync.replicas", "1")))).all().get();
        cluster.nodes().process(2).kill();
        awaitSoon("NodeDown", "instance=" + cluster.instance(2));
        awaitSoon("BrokerFenced");
        awaitSoon("WritesRefused", "topic=orders");
        awaitSoon("ReplicasOutOfSync", "topic=lost");

        cluster.nodes().process(3).kill();
        awaitSoon("NoActiveController");
        cluster.nodes().start(2);
        awaitSoon("PartitionsWithoutLeader");

        cluster.run("elect", "unclean", "--topic", "lost", "--yes");
        awaitSoon("UncleanElection");
        cluster.nodes().start(3);
        awaitEndOf(firing() + " unless ALERTS{alertname=~\".*UncleanElection\"}");
    }
}
