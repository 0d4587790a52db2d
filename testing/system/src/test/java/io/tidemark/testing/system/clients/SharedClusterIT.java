package io.tidemark.testing.system.clients;

import io.tidemark.sim.Campaign;
import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.TidemarkCluster;
import io.tidemark.testing.cluster.install.NotInstalled;
import io.tidemark.testing.system.cluster.LogLevelCases;
import io.tidemark.testing.system.groups.ExplainedGroupCases;
import io.tidemark.testing.system.groups.OrderedQueueCases;
import io.tidemark.testing.system.schedules.ScheduleCases;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;

/**
 * Runs the tests that break nothing on one cluster of three nodes. Each class of cases takes the cluster as a
 * parameter, uses topics and groups of its own, and leaves the nodes and their settings as they are.
 */
class SharedClusterIT {
    static final int NODES = 3;

    /** kcat can only create topics with the cluster's defaults. Tests wait for the sessions of killed members to end. */
    private static final String SETTINGS = """
            num.partitions=3
            default.replication.factor=3
            group.initial.rebalance.delay.ms=0
            group.streams.initial.rebalance.delay.ms=0
            group.consumer.min.session.timeout.ms=6000
            group.consumer.session.timeout.ms=6000
            group.consumer.min.heartbeat.interval.ms=1000
            group.consumer.heartbeat.interval.ms=1000
            """ + TidemarkCluster.PATIENT + TidemarkCluster.FEW_PARTITIONS;

    @AutoClose
    private static ServerCluster nodes;

    @RegisterExtension
    static final ClusterParameter PARAMETER = new ClusterParameter(() -> nodes);

    @BeforeAll
    static void startNodes(@TempDir Path directory) throws Exception {
        nodes = ChosenServers.create(directory, NODES, SETTINGS);
        nodes.startAll();
    }

    @Nested
    @Tag(Campaign.CLIENTS)
    @Campaign.Only
    class OfExamples extends ExampleCases {}

    @Nested
    class OfForeignClients extends ForeignClientCases {}

    @Nested
    class OfForeignGroups extends ForeignGroupCases {}

    @Nested
    @DisabledIfSystemProperty(named = "servers", matches = "kafka")
    class OfExplainedGroups extends ExplainedGroupCases {}

    @Nested
    @DisabledIfSystemProperty(named = "servers", matches = "kafka")
    class OfOrderedQueues extends OrderedQueueCases {}

    @Nested
    class OfKafkaTools extends KafkaToolCases {}

    @Nested
    @DisabledIfSystemProperty(named = "servers", matches = "kafka")
    class OfLogLevels extends LogLevelCases {}

    @Nested
    @Tag(Campaign.CLIENTS)
    class OfPackages extends PackageCases {}

    @Nested
    @DisabledIfSystemProperty(named = "servers", matches = "kafka")
    class OfSchedules extends ScheduleCases {
        @Override
        protected Command kcat() throws Exception {
            try {
                return ForeignClients.ofBuild().kcat();
            } catch (NotInstalled reason) {
                throw new TestAbortedException(reason.getMessage());
            }
        }
    }

    @Nested
    class OfVerify extends VerifyCases {}
}
