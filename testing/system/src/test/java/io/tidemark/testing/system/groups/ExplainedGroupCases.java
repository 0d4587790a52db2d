package io.tidemark.testing.system.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.InProcessCommand;
import io.tidemark.testing.cluster.ServerCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.streams.GroupProtocol;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Asks {@code tidemark explain group} about groups of the newer kinds, with Kafka's clients as their members. */
public abstract class ExplainedGroupCases {
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");
    private static final int PATIENCE_S = 90;

    @TempDir
    static Path home;

    private static ServerCluster cluster;

    @BeforeAll
    static void useCluster(ServerCluster shared) {
        cluster = shared;
    }

    private static String run(String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(LAUNCHER.toString()));
        command.addAll(List.of(arguments));
        command.addAll(List.of("-b", cluster.bootstrapServers()));
        Path out = home.resolve("out");
        Process process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(out.toFile())
                .redirectInput(Files.writeString(home.resolve("in"), "one\ntwo\n").toFile()).start();
        try {
            assertThat(process.waitFor(PATIENCE_S, TimeUnit.SECONDS)).isTrue();
        } finally {
            process.destroyForcibly();
        }
        return Files.readString(out);
    }

    /** Repeats the command until it says this, white space apart; first in this JVM, where that is cheap. */
    private static void awaitExplanation(String group, String expected) throws Exception {
        InProcessCommand.await(cluster,
                ended -> (ended.out() + ended.err()).replaceAll("\\s+", " ").contains(expected), "explain",
                "group", group);
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
        String said;
        do {
            said = run("explain", "group", group).replaceAll("\\s+", " ");
            assertThat(System.nanoTime()).as(said).isLessThan(deadline);
        } while (!said.contains(expected));
    }

    @Test
    void aConsumerGroupWithoutMembersIsFoundAndNoneIsMadeUp() throws Exception {
        InProcessCommand.run(cluster, "topics", "create", "events", "--partitions", "1");
        run("produce", "events");
        run("consume", "events", "--group", "readers", "--max", "1");
        awaitExplanation("readers", "Group readers has no active members. 1 record waits.");
        awaitExplanation("nobody", "There is no group 'nobody'");
    }

    @Test
    void aShareConsumerThatKeepsRecordsIsFound() throws Exception {
        InProcessCommand.run(cluster, "topics", "create", "orders", "--partitions", "1");
        // The finding exists only in the second half of the lock, in which the command has to start.
        InProcessCommand.run(cluster, "configs", "set", "--group", "billing",
                "share.auto.offset.reset=earliest",
                "share.record.lock.duration.ms=50000", "errors.deadletterqueue.topic.name=dlq.billing");
        run("produce", "orders");
        try (KafkaShareConsumer<String, String> consumer = new KafkaShareConsumer<>(
                Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers(),
                        ConsumerConfig.GROUP_ID_CONFIG, "billing",
                        ConsumerConfig.SHARE_ACKNOWLEDGEMENT_MODE_CONFIG, "explicit"),
                new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            while (consumer.poll(Duration.ofSeconds(1)).isEmpty())
                assertThat(consumer.subscription()).isNotEmpty();
            awaitExplanation("billing", "A member has had records of orders-0 for ");
            awaitExplanation("billing", "Its dead-letter topic dlq.billing does not exist.");
        }
        awaitExplanation("billing", "Group billing has no active members.");
    }

    @Test
    void anApplicationWithoutItsTopicIsFound() throws Exception {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("lines").foreach((_, _) -> {});
        Properties settings = new Properties();
        settings.putAll(Map.of(StreamsConfig.APPLICATION_ID_CONFIG, "words",
                StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers(),
                StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, Serdes.StringSerde.class,
                StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, Serdes.StringSerde.class,
                StreamsConfig.STATE_DIR_CONFIG, home.resolve("state").toString(),
                StreamsConfig.GROUP_PROTOCOL_CONFIG, GroupProtocol.STREAMS.name));
        try (KafkaStreams application = new KafkaStreams(builder.build(), settings)) {
            application.start();
            awaitExplanation("words",
                    "Application words processes nothing. Topic lines, which it reads, does not exist.");
        }
        InProcessCommand.run(cluster, "topics", "create", "lines", "--partitions", "2");
        try (KafkaStreams application = new KafkaStreams(builder.build(), settings)) {
            application.start();
            awaitExplanation("words", "Group words is healthy: it is Stable with 1 member");
        }
    }
}
