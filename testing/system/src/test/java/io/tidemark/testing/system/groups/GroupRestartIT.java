package io.tidemark.testing.system.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.TidemarkCluster;
import io.tidemark.testing.system.groups.GroupUnderLoad.Outcome;
import io.tidemark.testing.system.groups.RestartedNodes.Ending;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.GroupProtocol;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Restarts brokers one after the other while a group reads what is written. The campaign
 * restarts every node under full load, and checks the longest pause against its limit.
 */
@Tag(Campaign.PROCESSES)
class GroupRestartIT {
    private static final boolean IS_CAMPAIGN = Campaign.isRunning();
    private static final int PARTITIONS = IS_CAMPAIGN ? 60 : 6;
    private static final int MEMBERS = IS_CAMPAIGN ? 12 : 3;
    private static final int RECORDS_PER_S = IS_CAMPAIGN ? 5_000 : 500;
    private static final int RESTARTS = IS_CAMPAIGN ? 3 : 1;
    private static final int LONGEST_PAUSE_MS = IS_CAMPAIGN ? 3_000 : 30_000;
    /** The time for delayed effects of a node's return. */
    private static final int AFTERWARDS_MS = 2_000;
    private static final String OFFSETS = "__consumer_offsets";

    @TempDir
    static Path directory;

    private static ServerCluster cluster;
    private static RestartedNodes nodes;

    @BeforeAll
    static void start() throws Exception {
        cluster = ChosenServers.create(directory, 3, IS_CAMPAIGN ? "" : TidemarkCluster.FEW_PARTITIONS);
        cluster.startAll();
        nodes = new RestartedNodes(cluster);
    }

    @AfterAll
    static void stop() {
        if (nodes != null)
            nodes.close();
        if (cluster != null)
            cluster.close();
    }

    private static Stream<Arguments> groups() {
        Stream<Arguments> classic = Stream.of(Ending.values())
                .map(ending -> Arguments.of(ending, GroupProtocol.CLASSIC));
        Stream<Arguments> consumer = Stream.of(Ending.values())
                .filter(ending -> IS_CAMPAIGN || ending == Ending.SIGKILL)
                .map(ending -> Arguments.of(ending, GroupProtocol.CONSUMER));
        return Stream.concat(classic, consumer);
    }

    @ParameterizedTest
    @MethodSource("groups")
    void nothingIsLostNorReadAgainAfterItsCommitWhileBrokersRestart(Ending ending, GroupProtocol protocol)
            throws Exception {
        String topic = "restart-" + ending + "-" + protocol;
        nodes.admin().createTopics(List.of(new NewTopic(topic, PARTITIONS, (short) 3))).all()
                .get(RestartedNodes.PATIENCE_S, TimeUnit.SECONDS);
        List<String> topics = List.of(topic, OFFSETS);
        Outcome outcome;
        try (GroupUnderLoad load = GroupUnderLoad.start(cluster.bootstrapServers(), protocol, topic,
                PARTITIONS, MEMBERS, RECORDS_PER_S)) {
            for (int node = 1; node <= RESTARTS; node++)
                nodes.restart(node, ending, topics);
            nodes.awaitInSync(topics);
            Pause.ms(AFTERWARDS_MS);
            outcome = load.finish();
        }
        System.out.printf("groups-restart: %s of %d nodes, %s protocol: %s%n", ending, RESTARTS, protocol,
                outcome);
        assertThat(outcome.unread()).as("acknowledged records that nobody read").isZero();
        assertThat(outcome.readAgain()).as("read again after the commit was acknowledged").isEmpty();
        assertThat(outcome.longestPauseMs()).isLessThan(LONGEST_PAUSE_MS);
    }
}
