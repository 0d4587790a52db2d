package io.tidemark.testing.system.schedules;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.schedules.ScheduleClient;
import io.tidemark.common.status.SchedulerStatus;
import io.tidemark.common.system.SystemClock;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.InProcessCommand;
import io.tidemark.testing.cluster.Polling;
import io.tidemark.testing.cluster.ServerCluster;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/** A user of a topic with schedules and of its target. Commands run in the test's JVM, and their words have no spaces. */
record SchedulingUser(ServerCluster cluster, String schedules, String target) {
    static final int PARTITIONS = 3;
    static final long HOUR_MS = 3_600_000;
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    /** Creates the topics {@code NAME-schedules} and {@code NAME}, of three partitions and one. */
    static SchedulingUser create(ServerCluster cluster, String name) throws Exception {
        SchedulingUser user = new SchedulingUser(cluster, name + "-schedules", name);
        CreatedTopics
                .createAll(cluster.bootstrapServers(),
                        List.of(new NewTopic(user.schedules, PARTITIONS, (short) cluster.size())
                                .configs(Map.of("scheduler.enable", "true", "cleanup.policy", "compact"))),
                        Map.of());
        user.createTarget(Map.of());
        return user;
    }

    void createTarget(Map<String, String> configs) throws Exception {
        CreatedTopics.createAll(cluster.bootstrapServers(),
                List.of(new NewTopic(target, 1, (short) cluster.size()).configs(configs)), Map.of());
    }

    /** Returns a schedule whose value is its id. */
    ProducerRecord<String, String> record(String id, long dueMs) {
        return record(null, id, Map.of("scheduler-epoch", BigDecimal.valueOf(dueMs, 3).toPlainString(),
                "scheduler-target-topic", target));
    }

    ProducerRecord<String, String> record(@Nullable Integer partition, String id,
            Map<String, String> headers) {
        ProducerRecord<String, String> record = new ProducerRecord<>(schedules, partition, id, id);
        headers.forEach((name, value) -> record.headers().add(name, value.getBytes(UTF_8)));
        return record;
    }

    void schedule(long dueMs, String... ids) throws Exception {
        send(Stream.of(ids).map(each -> record(each, dueMs)).toList());
    }

    void send(List<ProducerRecord<String, String>> records) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers()),
                new StringSerializer(), new StringSerializer())) {
            for (Future<RecordMetadata> each : records.stream().map(producer::send).toList())
                each.get();
        }
    }

    /** Returns stdout and stderr, with single spaces. */
    String run(int exitCode, String line) {
        Command.Ended ended = InProcessCommand.execute(cluster, line.split(" "));
        assertThat(ended.exitCode()).as("%s: %s", line, ended).isEqualTo(exitCode);
        return textOf(ended);
    }

    void await(String line, String... texts) throws InterruptedException {
        InProcessCommand.await(cluster, ended -> Stream.of(texts).allMatch(textOf(ended)::contains),
                line.split(" "));
    }

    private static String textOf(Command.Ended ended) {
        return (ended.out() + ended.err()).replaceAll("\\s+", " ");
    }

    void awaitPending(int count) throws InterruptedException {
        await("schedules list " + schedules + " --limit 0 --json", "\"pending\":" + count + ",",
                "\"unansweredPartitions\":[]");
    }

    /** Waits until each leader knows of the pause. */
    void awaitPaused() throws Exception {
        try (ClusterClient client = ClusterClient
                .connect(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            ScheduleClient leaders = ScheduleClient.open(client, schedules, SystemClock.INSTANCE);
            long deadline = System.nanoTime() + PATIENCE.toNanos();
            for (Polling polling = new Polling(); leaders.earliest(0).schedulers().stream()
                    .filter(SchedulerStatus::getPaused).count() < PARTITIONS; polling.pause())
                assertThat(System.nanoTime()).as("the pause of %s", schedules).isLessThan(deadline);
        }
    }

    /** Returns the committed records of the target, once there are at least so many and its end is reached. */
    List<ConsumerRecord<String, String>> delivered(int atLeast) {
        return read(atLeast, "read_committed");
    }

    /** As {@link #delivered}, for a consumer with an isolation level. */
    List<ConsumerRecord<String, String>> read(int atLeast, String isolation) {
        TopicPartition partition = new TopicPartition(target, 0);
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers(),
                        "isolation.level", isolation, "auto.offset.reset", "earliest",
                        "fetch.max.wait.ms", 20),
                new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            long deadline = System.nanoTime() + PATIENCE.toNanos();
            while (records.size() < atLeast || consumer.position(partition) < consumer
                    .endOffsets(List.of(partition)).getOrDefault(partition, 0L)) {
                assertThat(System.nanoTime()).as("%s has only %s", target, records).isLessThan(deadline);
                consumer.poll(Duration.ofMillis(20)).forEach(records::add);
            }
        }
        return records;
    }

    /** Waits until so many schedules are left, and asserts all values of the target. */
    void assertDelivered(int pending, String... values) throws InterruptedException {
        awaitPending(pending);
        assertThat(delivered(values.length)).map(ConsumerRecord::value).containsExactlyInAnyOrder(values);
    }
}
