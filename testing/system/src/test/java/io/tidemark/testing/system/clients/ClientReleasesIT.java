package io.tidemark.testing.system.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the scenarios of groups and transactions with each release of Kafka's client since the consumer protocol
 * appeared, and with 2.8. Releases send different request versions, and treat different errors as fatal.
 */
@Tag(Campaign.CLIENTS)
@Campaign.Only
class ClientReleasesIT {
    private static final Path ROOT = Path.of(System.getProperty("tidemark.root", "../.."));
    private static final Path DISTRIBUTION = Path.of(System.getProperty("tidemark.home", ""));
    private static final Duration PATIENCE = Duration.ofMinutes(4);

    private static final String SETTINGS = """
            offsets.topic.num.partitions=2
            offsets.topic.replication.factor=1
            transaction.state.log.num.partitions=2
            transaction.state.log.replication.factor=1
            transaction.state.log.min.isr=1
            group.initial.rebalance.delay.ms=0
            group.consumer.min.session.timeout.ms=20000
            group.consumer.session.timeout.ms=20000
            group.consumer.min.heartbeat.interval.ms=200
            group.consumer.heartbeat.interval.ms=200
            """ + TidemarkCluster.PATIENT;

    @TempDir
    static Path directory;

    private static ServerCluster cluster;
    private static ForeignClients clients;

    @BeforeAll
    static void start() throws Exception {
        clients = new ForeignClients(DISTRIBUTION, ROOT.resolve("testing/system/src/test/clients"),
                Files.createDirectories(DISTRIBUTION.resolveSibling("clients")));
        cluster = ChosenServers.create(directory.resolve("cluster"), 1, SETTINGS);
        cluster.startAll();
    }

    @AfterAll
    static void stop() {
        if (cluster != null)
            cluster.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.8", "3.7", "3.8", "3.9", "4.0", "4.1", "4.2", "4.3", "4.4"})
    void allScenariosPass(String release) throws Exception {
        Command.Ended ended = clients.kafkaProgram(release, GroupScenariosMain.class)
                .with(cluster.bootstrapServers(), release).run(PATIENCE);

        assertThat(ended.out().lines()).as("passed scenarios; the client said:%n%s", ended.err())
                .containsExactlyElementsOf(GroupScenariosMain.of(release).keySet());
    }
}
