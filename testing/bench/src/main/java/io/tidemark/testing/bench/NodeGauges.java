package io.tidemark.testing.bench;

import io.tidemark.testing.cluster.ServerCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The resources of a node, as {@code /proc} reports them; of several nodes the highest value of each.
 *
 * @param rssMb resident memory, in MiB
 * @param threads the number of threads
 * @param descriptors the number of open file descriptors
 */
public record NodeGauges(double rssMb, int threads, int descriptors) {
    public static NodeGauges worst(ServerCluster cluster) throws IOException {
        NodeGauges worst = new NodeGauges(0, 0, 0);
        for (int node : cluster.nodes())
            worst = worst.max(of(cluster.process(node).pid()));
        return worst;
    }

    static NodeGauges of(long pid) throws IOException {
        ProcessCost cost = ProcessCost.of(pid);
        try (Stream<Path> open = Files.list(Path.of("/proc/" + pid + "/fd"))) {
            return new NodeGauges(cost.rssMb(), cost.threads(), (int) open.count());
        }
    }

    NodeGauges max(NodeGauges other) {
        return new NodeGauges(Math.max(rssMb, other.rssMb), Math.max(threads, other.threads),
                Math.max(descriptors, other.descriptors));
    }

    public void put(Figures figures, String prefix) {
        figures.put(prefix + "_rss_mb", rssMb);
        figures.put(prefix + "_threads", threads);
        figures.put(prefix + "_descriptors", descriptors);
    }
}
