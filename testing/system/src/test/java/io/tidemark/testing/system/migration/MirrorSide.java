package io.tidemark.testing.system.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.InProcessCommand;
import io.tidemark.testing.cluster.KafkaCluster;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringSerializer;

/** A plaintext node at one end of a mirror. Its commands run in the test's JVM, and their words have no spaces. */
record MirrorSide(ServerCluster cluster) implements AutoCloseable {
    private static final String SETTINGS = TidemarkCluster.PATIENT + TidemarkCluster.FEW_PARTITIONS + """
            offsets.topic.replication.factor=1
            transaction.state.log.replication.factor=1
            transaction.state.log.min.isr=1
            group.initial.rebalance.delay.ms=0
            auto.create.topics.enable=false
            """;

    static MirrorSide kafka(Path directory) throws Exception {
        return new MirrorSide(KafkaCluster.format(directory, ChosenServers.KAFKA_JARS, 1, SETTINGS));
    }

    static MirrorSide tidemark(Path directory, String settings) throws IOException {
        return new MirrorSide(
                TidemarkCluster.create(directory, ChosenServers.script("tidemark"), 1, SETTINGS + settings));
    }

    String address() {
        return cluster.bootstrapServers();
    }

    String run(String line) {
        return run(0, line);
    }

    /** Returns stdout and stderr. */
    String run(int exitCode, String line) {
        Command.Ended ended = InProcessCommand.execute(cluster, line.split(" "));
        assertThat(ended.exitCode()).as("%s: %s", line, ended).isEqualTo(exitCode);
        return ended.out() + ended.err();
    }

    /** Repeats a command until its output has all these patterns, in which a space stands for any number of them. */
    void await(String line, String... patterns) throws InterruptedException {
        InProcessCommand.await(cluster,
                ended -> Stream.of(patterns).allMatch(
                        each -> Pattern.compile(each.replace(" ", " +")).matcher(ended.out()).find()),
                line.split(" "));
    }

    /** Creates a topic of one partition with some records. */
    void create(String topic, String... values) throws Exception {
        CreatedTopics.createUnreplicated(address(), topic);
        write(topic, values);
    }

    /** Writes the records as one batch. */
    void write(String topic, String... values) throws Exception {
        try (KafkaProducer<String, String> producer = producer(Map.of("linger.ms", 60_000))) {
            List<Future<RecordMetadata>> sent = Stream.of(values)
                    .map(each -> producer.send(new ProducerRecord<>(topic, "key", each))).toList();
            producer.flush();
            for (Future<RecordMetadata> each : sent)
                each.get();
        }
    }

    /** Returns a producer with a record in an open transaction, whose id is the topic's name. */
    KafkaProducer<String, String> begin(String topic, String value) throws Exception {
        KafkaProducer<String, String> producer = producer(
                Map.of("transactional.id", topic, "transaction.timeout.ms", 600_000));
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(topic, "key", value)).get();
        return producer;
    }

    private KafkaProducer<String, String> producer(Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("bootstrap.servers", address());
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    /** Asserts all committed records of a topic, each given as {@code offset:value}. */
    void assertHas(String topic, String... records) {
        assertThat(TopicContents.read(Map.of("bootstrap.servers", address()), topic,
                rows -> rows.size() >= records.length))
                .map(row -> row.offset() + ":" + row.value()).containsExactly(records);
    }

    @Override
    public void close() {
        cluster.close();
    }
}
