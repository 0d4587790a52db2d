package io.tidemark.testing.system.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.TidemarkCluster;
import io.tidemark.testing.system.groups.RestartedNodes.Ending;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills brokers one after the other while a share group (KIP-932) accepts what is written. The campaign
 * kills every node, under more load.
 */
@Tag(Campaign.PROCESSES)
@Campaign.Only
class ShareGroupRestartIT {
    private static final boolean IS_CAMPAIGN = Campaign.isRunning();
    private static final int PARTITIONS = 3;
    private static final int CONSUMERS = IS_CAMPAIGN ? 10 : 4;
    private static final int RECORDS_PER_S = IS_CAMPAIGN ? 2_000 : 300;
    private static final int RESTARTS = IS_CAMPAIGN ? 3 : 1;
    /** The time for delayed effects of a node's return. */
    private static final int AFTERWARDS_MS = 2_000;
    private static final String TOPIC = "queue";
    private static final String GROUP = "workers";

    @TempDir
    static Path directory;

    @Test
    void everyRecordIsAcceptedAndNoneComesAgainAfterThat() throws Exception {
        try (ServerCluster cluster = ChosenServers.create(directory, 3,
                IS_CAMPAIGN ? "" : TidemarkCluster.FEW_PARTITIONS)) {
            cluster.startAll();
            try (RestartedNodes nodes = new RestartedNodes(cluster)) {
                prepare(nodes);
                restartUnderLoad(cluster, nodes);
            }
        }
    }

    private static void prepare(RestartedNodes nodes) throws Exception {
        nodes.admin().createTopics(List.of(new NewTopic(TOPIC, PARTITIONS, (short) 3))).all()
                .get(RestartedNodes.PATIENCE_S, TimeUnit.SECONDS);
        nodes.admin().incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, GROUP),
                List.of(new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"),
                        AlterConfigOp.OpType.SET))))
                .all().get(RestartedNodes.PATIENCE_S, TimeUnit.SECONDS);
    }

    private static void restartUnderLoad(ServerCluster cluster, RestartedNodes nodes) throws Exception {
        try (ShareGroupUnderLoad load = ShareGroupUnderLoad.start(cluster.bootstrapServers(), GROUP, TOPIC,
                PARTITIONS,
                CONSUMERS, RECORDS_PER_S)) {
            List<String> topics = List.of(TOPIC, "__consumer_offsets", "__share_group_state");
            for (int node = 1; node <= RESTARTS; node++)
                nodes.restart(node, Ending.SIGKILL, topics);
            nodes.awaitInSync(topics);
            Pause.ms(AFTERWARDS_MS);
            ShareGroupUnderLoad.Outcome outcome = load.finish();
            System.out.printf("groups-restart: kill -9 of %d nodes, share group: %s%n", RESTARTS, outcome);
            assertThat(outcome.notAccepted()).as("acknowledged records that nobody accepted").isZero();
            assertThat(outcome.deliveredAgain()).as("delivered again after they were accepted").isEmpty();
        }
    }
}
