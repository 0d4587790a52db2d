package io.tidemark.testing.system.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.install.NotInstalled;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.opentest4j.TestAbortedException;

/**
 * Tests groups of third-party clients: two members share six partitions, and one is killed. Several groups run at the
 * same time, since most of the time they wait for the session timeout; each test checks one of them.
 */
abstract class ForeignGroupCases {
    private static final Path ROOT = Path.of(System.getProperty("tidemark.root", "../.."));
    private static final Path DISTRIBUTION = Path.of(System.getProperty("tidemark.home", ""));
    private static final int AT_ONCE = 8;

    /** The session timeout of all programs, the minimum that a broker accepts by default. */
    private static final int SESSION_TIMEOUT_MS = 6_000;
    /** The time for the other member to notice the rebalance, rejoin and read, on a busy machine. */
    private static final int SLACK_MS = 9_000;

    /**
     * A client and its assignment strategy.
     *
     * @param strategy the protocol name, or {@code consumer} for the newer protocol of groups (KIP-848); kafkajs and
     *     platformatic-kafka have strategies of their own
     */
    record Grouping(Library library, String strategy) {
        @Override
        public String toString() {
            return library + "-" + strategy;
        }
    }

    /** Go's clients come first, so that no group is timed while they are compiled. */
    private static final List<Grouping> GROUPINGS = List.of(new Grouping(Library.SARAMA, "sticky"),
            new Grouping(Library.KAFKA_GO, "range"), new Grouping(Library.KAFKA_CLIENTS_4_4, "range"),
            new Grouping(Library.KAFKA_CLIENTS_4_4, "roundrobin"),
            new Grouping(Library.KAFKA_CLIENTS_4_4, "sticky"),
            new Grouping(Library.KAFKA_CLIENTS_4_4, "cooperative-sticky"),
            new Grouping(Library.KAFKA_CLIENTS_4_4, "consumer"),
            new Grouping(Library.KAFKA_CLIENTS_3_9, "cooperative-sticky"),
            new Grouping(Library.KAFKA_CLIENTS_2_8, "range"), new Grouping(Library.KCAT, "range"),
            new Grouping(Library.KAFKAJS, "roundrobin"), new Grouping(Library.PLATFORMATIC, "roundrobin"),
            new Grouping(Library.PYTHON_KAFKA, "range"),
            new Grouping(Library.PYTHON_CONFLUENT, "cooperative-sticky"),
            new Grouping(Library.AIOKAFKA, "roundrobin"));

    @TempDir
    static Path directory;

    private static final Map<Grouping, Future<GroupFailover.Result>> running = new LinkedHashMap<>();
    private static final ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);

    private static ServerCluster cluster;
    private static Admin admin;
    private static KafkaProducer<String, String> producer;

    @BeforeAll
    static void start(ServerCluster shared) throws Exception {
        cluster = shared;
        admin = Admin.create(
                Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers()));
        producer = new KafkaProducer<>(Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG,
                cluster.bootstrapServers(), ProducerConfig.ACKS_CONFIG, "all"), new StringSerializer(),
                new StringSerializer());
        ForeignClients clients = new ForeignClients(DISTRIBUTION,
                ROOT.resolve("testing/system/src/test/clients"),
                Files.createDirectories(DISTRIBUTION.resolveSibling("clients")));
        for (Grouping each : GROUPINGS)
            running.put(each, begin(clients, each));
    }

    private static Future<GroupFailover.Result> begin(ForeignClients clients, Grouping grouping)
            throws Exception {
        String name = "group-" + grouping;
        try {
            Command member = clients.get(grouping.library()).member(cluster.bootstrapServers(), name, name,
                    grouping.strategy());
            return threads.submit(() -> new GroupFailover(admin, producer, name).run(member, directory));
        } catch (NotInstalled reason) {
            return java.util.concurrent.CompletableFuture.failedFuture(reason);
        }
    }

    @AfterAll
    static void stop() {
        threads.shutdownNow();
        if (producer != null)
            producer.close();
        if (admin != null)
            admin.close();
        threads.close();
        running.clear();
    }

    static List<Grouping> groupings() {
        return GROUPINGS;
    }

    @ParameterizedTest
    @MethodSource("groupings")
    void whatAKilledMemberHadIsReadOnByTheOtherFromWhereItWasCommitted(Grouping grouping,
            TestReporter reporter) throws Exception {
        GroupFailover.Result result = result(grouping);
        reporter.publishEntry(grouping.toString(), "moved within " + result.movedMs() + " ms");
        assertThat(result.skipped()).as("records that nobody read").isEmpty();
        assertThat(result.readAgain()).as("records that were read after they had been committed")
                .hasSizeLessThanOrEqualTo(grouping.library().maxReadAgainInARebalance());
        assertThat(result.movedMs()).isLessThan(SESSION_TIMEOUT_MS + SLACK_MS);
    }

    private static GroupFailover.Result result(Grouping grouping) throws Exception {
        try {
            return Objects.requireNonNull(running.get(grouping)).get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof NotInstalled reason)
                throw new TestAbortedException(reason.getMessage());
            throw e;
        }
    }
}
