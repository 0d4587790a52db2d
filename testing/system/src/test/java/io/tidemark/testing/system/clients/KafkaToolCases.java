package io.tidemark.testing.system.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.ServerCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/**
 * Apache Kafka's own command-line tools for groups and transactions, from its published jars, against a running
 * cluster; and the distribution's scripts of the same names, which have to print the same.
 */
abstract class KafkaToolCases {
    private static final String GROUPS = "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand";
    private static final String CONSOLE = "org.apache.kafka.tools.consumer.ConsoleConsumer";
    private static final String REASSIGNMENTS = "org.apache.kafka.tools.reassign.ReassignPartitionsCommand";
    private static final String TRANSACTIONS = "org.apache.kafka.tools.TransactionsCommand";
    private static final int PARTITIONS = 3;
    private static final int RECORDS = 30;
    private static final int PATIENCE_S = 60;
    private static final String OFFSETS = "__consumer_offsets";

    @TempDir
    static Path directory;

    private static ServerCluster cluster;
    private static Admin admin;

    private String name = "";

    @BeforeAll
    static void start(ServerCluster shared) {
        cluster = shared;
        admin = Admin.create(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers()));
    }

    @AfterAll
    static void stop() {
        if (admin != null)
            admin.close();
    }

    /** Each test has a topic of its own, with records in all partitions, and a group of the same name. */
    @BeforeEach
    void writeTopic(TestInfo test) throws Exception {
        name = test.getTestMethod().orElseThrow().getName();
        admin.createTopics(List.of(new NewTopic(name, PARTITIONS, (short) 3))).all().get(PATIENCE_S,
                TimeUnit.SECONDS);
        List<Future<?>> sent = new ArrayList<>();
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers()),
                new StringSerializer(), new StringSerializer())) {
            for (int number = 0; number < RECORDS; number++)
                sent.add(producer.send(
                        new ProducerRecord<>(name, number % PARTITIONS, null, "record " + number)));
        }
        for (Future<?> each : sent)
            each.get();
    }

    /** What a tool prints, one word of a table after the other. */
    private static List<String> tool(String main, String... arguments) throws Exception {
        return ReferenceTools.output(main, cluster.bootstrapServers(), arguments).lines()
                .map(KafkaToolCases::normalized).toList();
    }

    private static String normalized(String line) {
        return line.strip().replaceAll("\\s+", " ");
    }

    /** What one of our scripts prints, in the same form. */
    private static List<String> script(String name, String input, String... arguments) throws Exception {
        return Command.in(directory, ChosenServers.script(name).toString(), "--bootstrap-server",
                cluster.bootstrapServers()).with(arguments).output(input).lines()
                .map(KafkaToolCases::normalized).toList();
    }

    /** Runs a script and Kafka's tool, which print the same lines in any order; returns them. */
    private static List<String> both(String script, String main, String... arguments) throws Exception {
        return assertSame(script(script, "", arguments), tool(main, arguments), arguments);
    }

    private static List<String> assertSame(List<String> ours, List<String> kafkas, String... arguments) {
        assertThat(ours).as(String.join(" ", arguments)).filteredOn(line -> !line.isEmpty())
                .containsExactlyInAnyOrderElementsOf(
                        kafkas.stream().filter(line -> !line.isEmpty()).toList());
        return ours;
    }

    private void readAll() throws Exception {
        assertThat(tool(CONSOLE, "--topic", name, "--group", name, "--from-beginning", "--max-messages",
                Integer.toString(RECORDS))).containsExactlyInAnyOrderElementsOf(
                        IntStream.range(0, RECORDS).mapToObj(number -> "record " + number).toList());
    }

    @Test
    void theConsoleConsumerGoesOnWhereItsGroupWas() throws Exception {
        readAll();
        assertThat(tool(CONSOLE, "--topic", name, "--group", name, "--from-beginning", "--timeout-ms",
                "3000")).as("what is left").isEmpty();
    }

    @Test
    void aGroupIsListedAndDescribedWithItsMemberItsStateAndItsOffsets() throws Exception {
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers(),
                        ConsumerConfig.GROUP_ID_CONFIG, name, ConsumerConfig.CLIENT_ID_CONFIG, "reader",
                        ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest"),
                new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(name));
            for (int read = 0; read < RECORDS;)
                read += consumer.poll(Duration.ofSeconds(1)).count();
            consumer.commitSync();

            assertThat(tool(GROUPS, "--list")).contains(name);
            assertThat(tool(GROUPS, "--list", "--state", "stable")).contains(name + " Stable");
            assertThat(tool(GROUPS, "--describe", "--group", name, "--state"))
                    .anyMatch(line -> line.startsWith(name + " ") && line.contains("range Stable")
                            && line.endsWith(" 1"));
            assertThat(tool(GROUPS, "--describe", "--group", name, "--members", "--verbose"))
                    .anyMatch(
                            line -> line.startsWith(name + " reader-") && line.contains("/127.0.0.1 reader 3")
                                    && line.contains(name + ":0,1,2"));
            assertThat(tool(GROUPS, "--describe", "--group", name, "--offsets"))
                    .filteredOn(line -> line.startsWith(name + " " + name)).hasSize(PARTITIONS)
                    .allMatch(line -> line.contains(" 10 10 0 reader-"));
        }
    }

    @Test
    void offsetsAreResetAndDeletedAndThenTheGroupIs() throws Exception {
        readAll();
        assertThat(tool(GROUPS, "--reset-offsets", "--group", name, "--topic", name, "--to-offset", "4",
                "--execute")).contains(name + " " + name + " 0 4", name + " " + name + " 1 4",
                        name + " " + name + " 2 4");
        assertThat(tool(CONSOLE, "--topic", name, "--group", name, "--max-messages", "18")).hasSize(18)
                .doesNotContain("record 11").contains("record 12");

        assertThat(tool(GROUPS, "--delete-offsets", "--group", name, "--topic", name + ":1"))
                .contains(name + " 1 Successful");
        assertThat(tool(GROUPS, "--describe", "--group", name))
                .filteredOn(line -> line.startsWith(name + " " + name)).hasSize(PARTITIONS - 1);

        assertThat(tool(GROUPS, "--delete", "--group", name)).anyMatch(line -> line.contains("successful"));
        assertThat(tool(GROUPS, "--list")).doesNotContain(name);
    }

    @Test
    void theOffsetsTopicIsReadWithKafkasFormatters() throws Exception {
        readAll();
        assertThat(formatted(OFFSETS, "OffsetsMessageFormatter"))
                .anyMatch(line -> line.contains("\"group\":\"" + name + "\"")
                        && line.contains("\"partition\":2") && line.contains("\"offset\":10"));
        assertThat(formatted(OFFSETS, "GroupMetadataMessageFormatter"))
                .anyMatch(line -> line.contains("\"group\":\"" + name + "\"")
                        && line.contains("\"protocolType\":\"consumer\"")
                        && line.contains("\"clientId\":\"console-consumer\""));
    }

    @Test
    void anOpenTransactionIsListedDescribedAndAborted() throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers(),
                        ProducerConfig.TRANSACTIONAL_ID_CONFIG, name),
                new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(name, 1, null, "open")).get();

            assertThat(tool(TRANSACTIONS, "list"))
                    .anyMatch(line -> line.startsWith(name + " ") && line.endsWith(" Ongoing"));
            assertThat(tool(TRANSACTIONS, "describe", "--transactional-id", name))
                    .anyMatch(line -> line.contains(" Ongoing ") && line.endsWith(" " + name + "-1"));
            assertThat(tool(TRANSACTIONS, "find-hanging", "--topic", name, "--max-transaction-timeout", "0"))
                    .as("its coordinator knows it, so there is a heading alone").hasSize(1);
            assertThat(producers()).as("begins after ten records").anyMatch(line -> line.endsWith(" 10"));
            tool(TRANSACTIONS, "abort", "--topic", name, "--partition", "1", "--start-offset", "10");
            assertThat(producers()).hasSize(3).noneMatch(line -> line.endsWith(" 10"));

            tool(TRANSACTIONS, "forceTerminateTransaction", "--transactionalId", name);
            assertThat(tool(TRANSACTIONS, "list"))
                    .anyMatch(line -> line.startsWith(name + " ") && !line.endsWith(" Ongoing"));
            assertThatThrownBy(producer::commitTransaction).isInstanceOf(KafkaException.class);
        }
        assertThat(formatted("__transaction_state", "TransactionLogMessageFormatter"))
                .anyMatch(line -> line.contains("\"transactionalId\":\"" + name + "\""));
    }

    /** A heading, and those that wrote to partition 1: the one of all tests, and the one of the transaction. */
    private List<String> producers() throws Exception {
        return tool(TRANSACTIONS, "describe-producers", "--topic", name, "--partition", "1");
    }

    /** Reads each partition of an internal topic to its end, and without a group, which would write to one. */
    private static List<String> formatted(String topic, String formatter) throws Exception {
        List<String> lines = new ArrayList<>();
        for (Map.Entry<Integer, Integer> count : countRecords(topic).entrySet())
            lines.addAll(tool(CONSOLE, "--topic", topic, "--partition", count.getKey().toString(), "--offset",
                    "earliest", "--max-messages", count.getValue().toString(), "--formatter",
                    "org.apache.kafka.tools.consumer." + formatter));
        return lines;
    }

    /** Counts the records by partition. The end offsets would include the markers of other tests' transactions. */
    private static Map<Integer, Integer> countRecords(String topic) {
        Map<Integer, Integer> counts = new TreeMap<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers()),
                new StringDeserializer(), new StringDeserializer())) {
            List<TopicPartition> all = consumer.partitionsFor(topic).stream()
                    .map(each -> new TopicPartition(topic, each.partition())).toList();
            consumer.assign(all);
            consumer.seekToBeginning(all);
            Map<TopicPartition, Long> ends = consumer.endOffsets(all);
            while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue()))
                consumer.poll(Duration.ofMillis(200))
                        .forEach(each -> counts.merge(each.partition(), 1, Integer::sum));
        }
        return counts;
    }

    /** The state of another test's group may change between two listings, when a member's session ends. */
    private static List<String> listedByBoth(String... arguments) throws Exception {
        for (int attempt = 0; attempt < PATIENCE_S; attempt++) {
            List<String> before = tool(GROUPS, arguments);
            List<String> lines = script("kafka-consumer-groups.sh", "", arguments);
            if (Set.copyOf(tool(GROUPS, arguments)).equals(Set.copyOf(before)))
                return assertSame(lines, before, arguments);
        }
        throw new AssertionError("The list of groups keeps changing");
    }

    @Test
    void ourScriptShowsGroupsAsKafkasToolDoes() throws Exception {
        String groups = "kafka-consumer-groups.sh";
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers(),
                        ConsumerConfig.GROUP_ID_CONFIG, name, ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                        "earliest"),
                new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(name));
            for (int read = 0; read < RECORDS;)
                read += consumer.poll(Duration.ofSeconds(1)).count();
            consumer.commitSync();
            assertThat(listedByBoth("--list", "--state", "--type"))
                    .contains(name + " Classic Stable");
            assertThat(both(groups, GROUPS, "--describe", "--group", name, "--verbose"))
                    .anyMatch(line -> line.startsWith(name + " " + name + " 2 0 10 10 0 consumer-"));
            assertThat(both(groups, GROUPS, "--describe", "--group", name, "--members", "--verbose"))
                    .anyMatch(line -> line.contains(name + ":0,1,2"));
            assertThat(both(groups, GROUPS, "--describe", "--group", name, "--state", "--verbose"))
                    .anyMatch(line -> line.contains(" range Stable "));
        }
        assertThat(both(groups, GROUPS, "--reset-offsets", "--group", name, "--topic", name + ":0,2",
                "--shift-by",
                "-3", "--dry-run")).contains(name + " " + name + " 0 7", name + " " + name + " 2 7");
        script(groups, "", "--reset-offsets", "--group", name, "--all-topics", "--to-offset", "4",
                "--execute");
        Path exported = Files.write(directory.resolve("offsets.csv"),
                tool(GROUPS, "--reset-offsets", "--group",
                        name, "--all-topics", "--to-current", "--export", "--dry-run"));
        assertThat(script(groups, "", "--reset-offsets", "--group", name, "--from-file", exported.toString(),
                "--export", "--dry-run")).containsExactly(name + ",0,4", name + ",1,4", name + ",2,4");
        assertThat(script(groups, "", "--delete", "--group", name))
                .containsExactly("Deletion of requested consumer groups ('" + name + "') was successful.");
    }

    @Test
    void ourConsoleWritesWhatBothConsolesRead() throws Exception {
        String topic = name + "-typed";
        // The topic is created with three partitions, and both keys belong to the same one.
        assertThat(script("kafka-console-producer.sh", "h:1\tann\t3 apples\n-\teve\t-\n", "--topic", topic,
                "--property", "parse.key=true", "--property", "parse.headers=true", "--property",
                "null.marker=-", "--sync")).isEmpty();
        String[] reading = {"--topic", topic, "--from-beginning", "--max-messages", "2",
            "--formatter-property",
            "print.key=true", "--formatter-property", "print.headers=true", "--formatter-property",
            "print.offset=true", "--formatter-property", "key.separator=|"};
        assertThat(both("kafka-console-consumer.sh", CONSOLE, reading))
                .containsExactlyInAnyOrder("Offset:0|h:1|ann|3 apples", "Offset:1|NO_HEADERS|eve|null");
    }

    @Test
    void ourScriptMovesPartitionsAndBothSeeThemThere() throws Exception {
        String reassign = "kafka-reassign-partitions.sh";
        Path topics = Files.writeString(directory.resolve("topics.json"),
                "{\"version\":1,\"topics\":[{\"topic\":\"" + name + "\"}]}");
        List<String> generated = script(reassign, "", "--generate", "--topics-to-move-json-file",
                topics.toString(), "--broker-list", "1,2,3");
        assertThat(generated).hasSize(5).contains("Proposed partition reassignment configuration");
        Path plan = Files.writeString(directory.resolve("plan.json"),
                "{\"partitions\":[{\"topic\":\"" + name + "\",\"partition\":1,\"replicas\":[2]}]}");
        List<String> executed = script(reassign, "", "--execute", "--reassignment-json-file", plan.toString(),
                "--throttle", "1000000");
        assertThat(executed).contains("Successfully started partition reassignment for " + name + "-1");
        String completed = "Reassignment of partition " + name + "-1 is completed.";
        List<String> status = List.of();
        for (int attempt = 0; attempt < PATIENCE_S && !status.contains(completed); attempt++)
            status = script(reassign, "", "--verify", "--reassignment-json-file", plan.toString());
        assertThat(status).contains(completed);
        assertThat(tool(REASSIGNMENTS, "--verify", "--reassignment-json-file", plan.toString()))
                .containsAll(status);
        assertThat(both(reassign, REASSIGNMENTS, "--list"))
                .containsExactly("No partition reassignments found.");
        Path before = Files.writeString(directory.resolve("before.json"), executed.get(2));
        assertThat(script(reassign, "", "--execute", "--reassignment-json-file", before.toString()))
                .as("the printed way back").anyMatch(line -> line.startsWith("Successfully started"));
    }
}
