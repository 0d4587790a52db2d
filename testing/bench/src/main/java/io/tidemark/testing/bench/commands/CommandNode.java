package io.tidemark.testing.bench.commands;

import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.file.Path;
import java.util.Map;

/** Prepares a node for the commands that are measured. */
final class CommandNode {
    private CommandNode() {}

    /** Starts the node, and returns a shell in which {@code $TIDEMARK} is the launcher and finds the node. */
    static Command start(TidemarkCluster cluster, Path directory) throws Exception {
        cluster.startAll();
        Clusters.awaitAllServe(cluster);
        return Command.in(directory, "bash", "-o", "pipefail", "-c").withEnvironment(Map.of("TIDEMARK",
                Clusters.launcher().toAbsolutePath().toString(), "TIDEMARK_BOOTSTRAP",
                cluster.bootstrapServers()));
    }
}
