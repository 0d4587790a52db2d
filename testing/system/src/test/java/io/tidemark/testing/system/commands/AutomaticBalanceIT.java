package io.tidemark.testing.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.cluster.ClusterOptions;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.NodeStatusResult;
import io.tidemark.common.admin.cluster.NodeStatusResult.Answered;
import io.tidemark.common.status.BalancePart;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** A fourth node gets its share without a command, while the automatic balance is switched on. */
class AutomaticBalanceIT {
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");
    private static final int PATIENCE_S = 120;
    private static final int POLL_MS = 250;
    private static final String TOPIC = "orders";
    private static final int PARTITIONS = 12;
    private static final int RECORDS = 1_200;
    private static final int RECORD_BYTES = 16 << 10;

    /** Two replicas of each of twelve partitions, on four brokers, within 10 %. */
    private static final int SHARE = 6;

    @TempDir
    Path home;

    private TidemarkCluster cluster;
    private ClusterClient client;

    @BeforeEach
    void threeNodesWithRecords() throws Exception {
        cluster = TidemarkCluster.create(home, LAUNCHER, 3, TidemarkCluster.PATIENT);
        cluster.startAll();
        client = CommandLine.populateCommand(new ClusterOptions(), "--bootstrap-server",
                cluster.bootstrapServers()).connect();
        client.await(client.admin().createTopics(List.of(new NewTopic(TOPIC, PARTITIONS, (short) 2))).all());
        write();
    }

    @AfterEach
    void end() {
        client.close();
        cluster.close();
    }

    private void write() throws Exception {
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers()),
                new ByteArraySerializer(), new ByteArraySerializer())) {
            List<Future<?>> sent = new ArrayList<>();
            for (int i = 0; i < RECORDS; i++)
                sent.add(producer.send(
                        new ProducerRecord<>(TOPIC, i % PARTITIONS, null, new byte[RECORD_BYTES])));
            for (Future<?> each : sent)
                each.get(PATIENCE_S, TimeUnit.SECONDS);
        }
    }

    @Test
    @Timeout(4 * PATIENCE_S)
    void fourthNodeGetsItsShareWhileTheBalanceIsSwitchedOn() throws Exception {
        assertThat(status(1)).as("it is off by default").isEmpty();
        set("auto.replica.rebalance.enable", "true", "replica.imbalance.check.interval.seconds", "10");
        await("it finds three even nodes", () -> status(1), each -> each.contains("are balanced"));
        int fourth = cluster.addBroker();
        cluster.start(fourth);
        await("the new node has its share", () -> replicasOn(fourth), each -> each == SHARE);
        await("all copies are complete",
                () -> client.await(client.admin().listPartitionReassignments().reassignments()),
                Map::isEmpty);
        assertThat(topicConfig().entries()).filteredOn(each -> each.name().contains("throttled"))
                .allMatch(ConfigEntry::isDefault);

        set("auto.replica.rebalance.enable", "false");
        await("it is off", () -> status(1) + status(fourth), String::isEmpty);
    }

    private void set(String... keysAndValues) throws Exception {
        List<AlterConfigOp> changes = new ArrayList<>();
        for (int i = 0; i < keysAndValues.length; i += 2)
            changes.add(new AlterConfigOp(new ConfigEntry(keysAndValues[i], keysAndValues[i + 1]),
                    OpType.SET));
        client.await(client.admin().incrementalAlterConfigs(
                Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), changes)).all());
    }

    private Config topicConfig() throws Exception {
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, TOPIC);
        return Objects.requireNonNull(
                client.await(client.admin().describeConfigs(List.of(topic)).all()).get(topic));
    }

    private TopicDescription description() throws Exception {
        return Objects.requireNonNull(
                client.await(client.admin().describeTopics(List.of(TOPIC)).allTopicNames()).get(TOPIC));
    }

    private long replicasOn(int broker) throws Exception {
        return description().partitions().stream()
                .filter(each -> each.replicas().stream().anyMatch(node -> node.id() == broker)).count();
    }

    /** Returns what a broker says about the automatic balance. */
    private String status(int id) throws Exception {
        Node node = new Node(id, "127.0.0.1", cluster.clientPort(id));
        NodeStatusResult result = client.nodeStatusClient().ask(List.of(node),
                NodeStatusRequest.newBuilder().setIncludeCluster(true).build(), Duration.ofSeconds(5))
                .get(node);
        if (result instanceof Answered answered)
            return answered.part(BalancePart.class).getAutomaticBalance();
        throw new AssertionError("Broker " + id + " does not answer: " + result);
    }

    private static <T> void await(String what, Callable<T> observed, Predicate<T> expected)
            throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
        for (T now = observed.call(); !expected.test(now); now = observed.call()) {
            assertThat(System.nanoTime()).as("%s: %s", what, now).isLessThan(deadline);
            Pause.ms(POLL_MS);
        }
    }
}
