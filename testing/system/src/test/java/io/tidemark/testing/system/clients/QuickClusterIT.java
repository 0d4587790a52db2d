package io.tidemark.testing.system.clients;

import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.TidemarkCluster;
import io.tidemark.testing.system.commands.EverydayCommandCases;
import io.tidemark.testing.system.transactions.TransactionCases;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The counterpart of {@link SharedClusterIT} among the quick tests, with the same rules for its cases. */
class QuickClusterIT {
    private static final String SETTINGS = """
            group.initial.rebalance.delay.ms=0
            transaction.abort.timed.out.transaction.cleanup.interval.ms=200
            """ + TidemarkCluster.PATIENT + TidemarkCluster.FEW_PARTITIONS;

    /** Kafka would need a plug-in for these settings. */
    private static final String REMOTE_STORAGE = """
            remote.log.storage.system.enable=true
            log.retention.check.interval.ms=200
            log.initial.task.delay.ms=0
            remote.log.manager.task.interval.ms=200
            """;

    @AutoClose
    private static ServerCluster nodes;

    @RegisterExtension
    static final ClusterParameter PARAMETER = new ClusterParameter(() -> nodes);

    @BeforeAll
    static void startNodes(@TempDir Path directory) throws Exception {
        String storage = REMOTE_STORAGE + "remote.log.storage.url="
                + Files.createDirectory(directory.resolve("store")).toUri();
        nodes = ChosenServers.create(directory, SharedClusterIT.NODES,
                ChosenServers.IS_KAFKA ? SETTINGS : SETTINGS + storage);
        nodes.startAll();
    }

    @Nested
    @DisabledIfSystemProperty(named = "servers", matches = "kafka")
    class OfEverydayCommands extends EverydayCommandCases {}

    @Nested
    class OfTransactions extends TransactionCases {}
}
