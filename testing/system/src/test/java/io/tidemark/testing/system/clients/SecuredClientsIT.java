package io.tidemark.testing.system.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.install.NotInstalled;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.opentest4j.TestAbortedException;

/**
 * Tests third-party clients over TLS. In a normal run each one creates a topic and writes to it with a certificate, and
 * reads it with a mechanism of SASL, so that each mechanism is used. In the campaign it
 * writes and reads with each mechanism that it has. Two clients run at the same time, and each test checks one of them.
 */
@Tag(Campaign.CLIENTS)
@Campaign.Only
class SecuredClientsIT {
    private static final boolean IS_CAMPAIGN = Campaign.isRunning();
    private static final Path ROOT = Path.of(System.getProperty("tidemark.root", "../.."));
    private static final int AT_ONCE = 2;
    private static final int RECORDS = 30;

    /** A client, and how it logs in. */
    record Login(Library library, LoginMethod writing, LoginMethod reading) {
        String topic() {
            return library + "-" + writing;
        }

        @Override
        public String toString() {
            return library + " by " + writing + (writing == reading ? "" : " and " + reading);
        }
    }

    /** The mechanism by which each client reads in a normal run. */
    private static LoginMethod chosenFor(Library library) {
        return switch (library) {
            case KCAT, PYTHON_CONFLUENT -> LoginMethod.PLAIN;
            case KAFKA_CLIENTS_2_8, KAFKAJS, AIOKAFKA -> LoginMethod.SCRAM_SHA_256;
            case KAFKA_CLIENTS_4_4, PYTHON_KAFKA, KAFKA_GO -> LoginMethod.SCRAM_SHA_512;
            case KAFKA_CLIENTS_3_9, PLATFORMATIC, SARAMA -> LoginMethod.OAUTHBEARER;
        };
    }

    @TempDir
    static Path directory;

    private static final Map<Login, Future<List<ReadRecord>>> running = new LinkedHashMap<>();
    private static final List<WrittenRecord> records = new ArrayList<>();
    private static final ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);

    private static SecuredCluster cluster;

    static Stream<Login> logins() {
        Stream<Library> libraries = Stream.of(Library.values());
        return IS_CAMPAIGN
                ? libraries.flatMap(library -> Stream.of(LoginMethod.values()).filter(library::logsInBy)
                        .map(method -> new Login(library, method, method)))
                : libraries.map(library -> new Login(library, LoginMethod.CERTIFICATE, chosenFor(library)));
    }

    @BeforeAll
    static void start() throws Exception {
        for (int number = 0; number < RECORDS; number++)
            records.add(WrittenRecord.of(number * ForeignClient.PARTITIONS / RECORDS, "key " + number,
                    "value " + number, "from", "a test"));
        Path file = directory.resolve("records.tsv").toAbsolutePath();
        Files.write(file, records.stream().map(WrittenRecord::line).toList());
        ForeignClients clients = new ForeignClients(ChosenServers.INSTALLATION,
                ROOT.resolve("testing/system/src/test/clients"),
                Files.createDirectories(ChosenServers.INSTALLATION.resolveSibling("clients")));
        cluster = SecuredCluster.start(directory.toAbsolutePath(), ChosenServers.script("tidemark"));
        for (Login login : logins().toList())
            running.put(login, begin(clients, login, file));
    }

    private static Future<List<ReadRecord>> begin(ForeignClients clients, Login login, Path file)
            throws Exception {
        try {
            ForeignClient client = clients.get(login.library());
            return threads.submit(() -> {
                client.with(cluster.connection(login.writing())).write(
                        cluster.bootstrapServers(login.writing()), file, Map.of(login.topic(), "none"));
                return client.with(cluster.connection(login.reading()))
                        .read(cluster.bootstrapServers(login.reading()), List.of(login.topic()));
            });
        } catch (NotInstalled reason) {
            return CompletableFuture.failedFuture(reason);
        }
    }

    @AfterAll
    static void stop() {
        threads.shutdownNow();
        if (cluster != null)
            cluster.close();
        threads.close();
        running.clear();
        records.clear();
    }

    @ParameterizedTest
    @MethodSource("logins")
    void writesAndReadsOverTls(Login login) throws Exception {
        try {
            List<ReadRecord> read = Objects.requireNonNull(running.get(login)).get();
            assertThat(read.stream().sorted().map(ReadRecord::content))
                    .containsExactlyElementsOf(records.stream().map(WrittenRecord::content).toList());
        } catch (ExecutionException e) {
            if (e.getCause() instanceof NotInstalled reason)
                throw new TestAbortedException(reason.getMessage());
            throw e;
        }
    }
}
