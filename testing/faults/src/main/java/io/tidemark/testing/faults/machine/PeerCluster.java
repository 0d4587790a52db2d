package io.tidemark.testing.faults.machine;

import io.tidemark.testing.cluster.NodeLauncher;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.ServerProcess;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A second cluster of one node, at the other end of the mirrors. It runs on a machine of the clients and shares the
 * object store. Of the faults, only those of the network and of the store reach it.
 */
public record PeerCluster(ServerCluster servers, ClusterEndpoint endpoint) {
    private static final String SINGLE_NODE = """
            default.replication.factor=1
            min.insync.replicas=1
            offsets.topic.replication.factor=1
            """;

    /** Starts the only node on one of the machines. */
    private record OnMachine(Hosts hosts, int machine) implements NodeLauncher {
        @Override
        public String address(int node) {
            return hosts.address(machine);
        }

        @Override
        public String listenerSettings(int node, String clientListener, String controllerListener) {
            return hosts.listenerSettings(machine, clientListener, controllerListener);
        }

        @Override
        public ServerProcess start(int node, List<String> command, Map<String, String> environment,
                Path output)
                throws IOException {
            return hosts.start(machine, command, environment, output);
        }
    }

    /** @param settings those of the other cluster's nodes */
    static PeerCluster create(Path directory, Hosts hosts, int machine, Path launcher, String settings,
            ClusterSecurity security) throws IOException {
        TidemarkCluster cluster = TidemarkCluster.create(directory, _ -> hosts.shared().resolve("data-peer"),
                launcher, 1, _ -> settings + SINGLE_NODE, new OnMachine(hosts, machine));
        hosts.upload(machine, cluster.directory(1).resolve("server.properties"));
        return new PeerCluster(cluster, new ClusterEndpoint(cluster, hosts, machine, security));
    }
}
