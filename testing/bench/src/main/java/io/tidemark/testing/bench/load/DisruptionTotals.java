package io.tidemark.testing.bench.load;

import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.cluster.ClosingClusters;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.TidemarkCluster;
import io.tidemark.testing.cluster.liveness.Disruptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.TreeMap;

/** Adds up the ISR exits, fencings and elections of all clusters that this JVM closes. Thread-safe. */
public final class DisruptionTotals {
    /** By the end of their keys. */
    private final Map<String, Disruptions> totals = new TreeMap<>();

    private DisruptionTotals() {}

    public static DisruptionTotals start() {
        DisruptionTotals totals = new DisruptionTotals();
        ClosingClusters.observe(totals::add);
        return totals;
    }

    private synchronized void add(ServerCluster cluster) {
        try {
            totals.merge(suffix(cluster), cluster.disruptions(), Disruptions::plus);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String suffix(ServerCluster cluster) {
        if (cluster instanceof TidemarkCluster tidemark)
            return tidemark.launcher().equals(Clusters.launcher()) ? "" : "_earlier";
        return "_kafka";
    }

    /** Adds the totals of each product that has run. */
    public synchronized void put(String prefix, Figures figures) {
        totals.forEach((suffix, total) -> figures.put(prefix, suffix, total));
    }
}
