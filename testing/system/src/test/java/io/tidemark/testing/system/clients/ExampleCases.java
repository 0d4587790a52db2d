package io.tidemark.testing.system.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.InProcessCommand;
import io.tidemark.testing.cluster.Polling;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.install.NotInstalled;
import io.tidemark.testing.system.clients.ExampleProjects.Language;
import io.tidemark.testing.system.clients.ExampleProjects.Programs;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.opentest4j.TestAbortedException;

/** Runs the programs of {@code docs/examples}. They share one topic, so each also reads what the earlier ones wrote. */
abstract class ExampleCases {
    private static final String TOPIC = "purchases";
    private static final List<TopicPartition> PARTITIONS = IntStream.range(0, 3)
            .mapToObj(number -> new TopicPartition(TOPIC, number)).toList();
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    /** What each producer writes, by the partitions that the Java client's hash gives the keys. */
    private static final Map<Integer, List<String>> PURCHASES = Map.of(
            0, List.of("bob {\"amount\":20}", "bob {\"amount\":50}"),
            1, List.of("joe {\"amount\":30}"),
            2, List.of("ann {\"amount\":10}", "ann {\"amount\":40}", "ann {\"amount\":60}"));

    /** The JVM reports the signal even if its hooks have ended in order. */
    private static final int JVM_AFTER_SIGTERM = 143;

    @TempDir
    Path directory;

    @AutoClose
    private static Admin admin;
    private static ServerCluster cluster;

    @BeforeAll
    static void createTopic(ServerCluster shared) {
        cluster = shared;
        admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
        InProcessCommand.run(cluster, "topics", "create", TOPIC, "--partitions", "3");
    }

    @ParameterizedTest
    @EnumSource
    void anExampleWritesIdempotentlyAndItsGroupContinuesWhereItStopped(Language language) throws Exception {
        Programs programs = installed(() -> new ExampleProjects(directory).build(language));

        List<ConsumerRecord<String, String>> first = produce(programs.producer());
        assertThat(consume(language, programs.consumer())).containsAll(printed(first))
                .containsExactlyInAnyOrderElementsOf(printed(recordsFrom(Map.of())));

        List<ConsumerRecord<String, String>> second = produce(programs.producer());
        assertThat(consume(language, programs.consumer()))
                .containsExactlyInAnyOrderElementsOf(printed(second));
    }

    @Test
    void theLineForDuckDbAddsUpThePurchasesOfACustomer() throws Exception {
        Path duckDb = installed(() -> new ExampleProjects(directory).duckDb());
        Path tidemark = ChosenServers.script("tidemark");
        onCluster(Command.in(directory, tidemark.toString(), "produce", TOPIC, "--key", "zoe"))
                .output("{\"amount\":1200}\n{\"amount\":34}\n");
        String line = Files.readAllLines(ExampleProjects.SOURCES.resolve("README.md")).stream()
                .filter(each -> each.contains("| duckdb")).findFirst().orElseThrow()
                .replace("docker compose exec -T tidemark-1 ", "");
        String path = String.join(File.pathSeparator, duckDb.toString(), ChosenServers.script(".").toString(),
                System.getenv("PATH"));

        assertThat(onCluster(Command.in(directory, "bash", "-o", "pipefail", "-c", line))
                .withEnvironment(Map.of("PATH", path)).output()).containsPattern("zoe\\W+1234\\b");
    }

    /** Runs a producer, checks its records and its output, and returns the records. */
    private static List<ConsumerRecord<String, String>> produce(Command producer) throws Exception {
        Map<TopicPartition, Long> before = endOffsets();
        int producersBefore = idempotentProducers();

        String output = onCluster(producer).output();

        List<ConsumerRecord<String, String>> written = recordsFrom(before);
        assertThat(written.stream().collect(Collectors.groupingBy(ConsumerRecord::partition,
                Collectors.mapping(each -> each.key() + " " + each.value(), Collectors.toList()))))
                .isEqualTo(PURCHASES);
        assertThat(output.lines()).containsExactlyInAnyOrderElementsOf(written.stream()
                .map(each -> "wrote partition %d offset %d".formatted(each.partition(), each.offset()))
                .toList());
        assertThat(idempotentProducers()).as("producers with an id").isGreaterThan(producersBefore);
        return written;
    }

    /** Runs a consumer until it has committed everything, stops it with SIGTERM, and returns its output. */
    private List<String> consume(Language language, Command consumer) throws Exception {
        String group = "billing-" + language.name().toLowerCase(Locale.ROOT);
        Map<TopicPartition, Long> ends = endOffsets();
        Path out = directory.resolve("consumer.out");
        Path err = directory.resolve("consumer.err");
        Process process = onCluster(consumer).start(out, err);
        try {
            long deadline = System.nanoTime() + PATIENCE.toNanos();
            Polling polling = new Polling();
            while (!committed(group).equals(ends) && process.isAlive() && System.nanoTime() < deadline)
                polling.pause();
            process.destroy();
            assertThat(process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).as("has ended").isTrue();
        } finally {
            process.destroyForcibly();
        }
        assertThat(process.exitValue()).as(Files.readString(err))
                .isEqualTo(language == Language.JAVA ? JVM_AFTER_SIGTERM : 0);
        assertThat(committed(group)).as(Files.readString(err)).isEqualTo(ends);
        assertThat(admin.describeConsumerGroups(List.of(group)).all().get().values())
                .allSatisfy(left -> assertThat(left.members()).isEmpty());
        return Files.readAllLines(out);
    }

    private static List<String> printed(List<ConsumerRecord<String, String>> records) {
        return records.stream().map(each -> "read partition %d offset %d: %s %s".formatted(each.partition(),
                each.offset(), each.key(), each.value())).toList();
    }

    private static Map<TopicPartition, Long> committed(String group) throws Exception {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get()
                .forEach((partition, committed) -> offsets.put(partition, committed.offset()));
        return offsets;
    }

    private static int idempotentProducers() throws Exception {
        return admin.describeProducers(PARTITIONS).all().get().values().stream()
                .mapToInt(each -> each.activeProducers().size()).sum();
    }

    private static Map<TopicPartition, Long> endOffsets() {
        try (KafkaConsumer<String, String> reader = reader()) {
            return reader.endOffsets(PARTITIONS);
        }
    }

    /** Reads up to the present end; a partition without an entry in {@code starts} is read from offset 0. */
    private static List<ConsumerRecord<String, String>> recordsFrom(Map<TopicPartition, Long> starts) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        try (KafkaConsumer<String, String> reader = reader()) {
            reader.assign(PARTITIONS);
            PARTITIONS.forEach(each -> reader.seek(each, starts.getOrDefault(each, 0L)));
            long deadline = System.nanoTime() + PATIENCE.toNanos();
            reader.endOffsets(PARTITIONS).forEach((partition, end) -> {
                while (reader.position(partition) < end) {
                    assertThat(System.nanoTime()).as("time to read " + partition).isLessThan(deadline);
                    reader.poll(Duration.ofMillis(100)).forEach(records::add);
                }
            });
        }
        return records;
    }

    private static KafkaConsumer<String, String> reader() {
        return new KafkaConsumer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "fetch.max.wait.ms", 10),
                new StringDeserializer(), new StringDeserializer());
    }

    private static Command onCluster(Command command) {
        return command.withEnvironment(Map.of("TIDEMARK_BOOTSTRAP", cluster.bootstrapServers()));
    }

    private static <T> T installed(Callable<T> installation) throws Exception {
        try {
            return installation.call();
        } catch (NotInstalled reason) {
            throw new TestAbortedException(reason.getMessage());
        }
    }
}
