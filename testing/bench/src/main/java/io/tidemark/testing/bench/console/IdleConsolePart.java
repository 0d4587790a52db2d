package io.tidemark.testing.bench.console;

import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.bench.ProcessCost;
import io.tidemark.testing.bench.against.EarlierBuilds;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Compares the memory of an idle node with that of a build without the console. Switching it off would not do, since
 * brokers keep their history for the consoles of other nodes.
 */
public final class IdleConsolePart implements Part {
    private static final String BASELINE = System.getProperty("baseline", "0f72300f");
    private static final int ROUNDS = 3;
    private static final int REST_MS = 20_000;

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        Path earlier = new EarlierBuilds(Path.of(System.getProperty("tidemark.root"))).distribution(BASELINE)
                .resolve("bin/tidemark");
        double[] added = new double[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            try (TidemarkCluster with = node(directory.resolve("with-" + round), Clusters.launcher());
                    TidemarkCluster without = node(directory.resolve("without-" + round), earlier)) {
                with.startAll();
                without.startAll();
                Pause.ms(REST_MS);
                added[round] = ProcessCost.of(with).rssMb() - ProcessCost.of(without).rssMb();
            }
        }
        figures.put("idle_added_rss_mb", Figures.median(added));
    }

    private static TidemarkCluster node(Path home, Path launcher) throws IOException {
        return TidemarkCluster.create(Files.createDirectories(home), launcher, 1,
                "http.listener=http://127.0.0.1:0\n");
    }
}
