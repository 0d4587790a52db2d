package io.tidemark.testing.system.clients;

import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.support.TypeBasedParameterResolver;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the tests of clients that break nothing on one cluster of three nodes. Each class of cases takes the cluster as a
 * parameter, uses topics and groups of its own, and leaves the nodes and their settings as they are.
 */
@ExtendWith(SharedClusterIT.SharedNodes.class)
class SharedClusterIT {
    static final int NODES = 3;

    /** kcat can only create topics with the cluster's defaults. Tests wait for the sessions of killed members to end. */
    private static final String SETTINGS = """
            num.partitions=3
            default.replication.factor=3
            group.initial.rebalance.delay.ms=0
            group.consumer.min.session.timeout.ms=6000
            group.consumer.session.timeout.ms=6000
            group.consumer.min.heartbeat.interval.ms=1000
            group.consumer.heartbeat.interval.ms=1000
            """ + TidemarkCluster.PATIENT + TidemarkCluster.FEW_PARTITIONS;

    @AutoClose
    private static ServerCluster nodes;

    static final class SharedNodes extends TypeBasedParameterResolver<ServerCluster> {
        @Override
        public ServerCluster resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return nodes;
        }
    }

    @BeforeAll
    static void startNodes(@TempDir Path directory) throws Exception {
        nodes = ChosenServers.create(directory, NODES, SETTINGS);
        nodes.startAll();
    }

    @Nested
    class OfForeignClients extends ForeignClientCases {}

    @Nested
    class OfForeignGroups extends ForeignGroupCases {}

    @Nested
    class OfPackages extends PackageCases {}

    @Nested
    class OfVerify extends VerifyCases {}
}
