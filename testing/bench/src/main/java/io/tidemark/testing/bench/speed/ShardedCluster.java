package io.tidemark.testing.bench.speed;

import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.load.LoadReport;
import io.tidemark.testing.bench.load.LoadTopic;
import io.tidemark.testing.bench.load.ProduceLoad;
import io.tidemark.testing.bench.load.ShardActivity;
import io.tidemark.testing.cluster.FreePorts;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Three nodes whose shards are observed while the load generator writes. */
final class ShardedCluster implements AutoCloseable {
    private static final int NODES = 3;

    /** A load, and what the shards of each node did for it. */
    record Turn(LoadReport load, List<ShardActivity> nodes) {
        double wakeUpsPerRequest() {
            return nodes.stream().mapToDouble(ShardActivity::wakeUps).sum() / load.requests();
        }

        double handOversPerRequest() {
            return nodes.stream().mapToDouble(ShardActivity::handOvers).sum() / load.requests();
        }

        /** Returns that of the node whose shards differ most. */
        double busiestToMean() {
            return nodes.stream().mapToDouble(ShardActivity::busiestToMean).max().orElseThrow();
        }
    }

    private final List<Integer> metricsPorts = FreePorts.take(NODES);
    private final ServerCluster cluster;
    private final BulkWrites writes;

    ShardedCluster(Path home, int shards, BulkWrites writes) throws IOException {
        this.writes = writes;
        cluster = TidemarkCluster.create(home, node -> home.resolve("data-" + node), Clusters.launcher(),
                NODES, node -> LoadTopic.NODE_SETTINGS + "num.shards=" + shards
                        + "\nmetrics.listener=127.0.0.1:" + metricsPorts.get(node - 1));
    }

    void start() throws Exception {
        cluster.startAll();
    }

    /** Writes to a new topic. */
    Turn write(int partitions, ProduceLoad load) throws Exception {
        try (LoadTopic topic = LoadTopic.create(cluster, partitions, Map.of())) {
            writes.settle();
            List<ShardActivity> nodes = new ArrayList<>();
            for (int node : cluster.nodes())
                nodes.add(activityOf(node));
            LoadReport report = topic.produce(load);
            for (int node : cluster.nodes())
                nodes.set(node - 1, activityOf(node).since(nodes.get(node - 1)));
            return new Turn(report, nodes);
        }
    }

    private ShardActivity activityOf(int node) throws IOException {
        return ShardActivity.of(cluster.process(node).pid(), metricsPorts.get(node - 1));
    }

    @Override
    public void close() {
        cluster.close();
    }
}
