package io.tidemark.testing.bench.durable;

import io.tidemark.testing.bench.ClusterComparison.Pair;
import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.against.EarlierBuilds;
import io.tidemark.testing.bench.host.SystemSync;
import io.tidemark.testing.bench.load.LoadTopic;
import io.tidemark.testing.bench.load.ResponseTimes;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;

/** Three nodes of this build and three of the release that did not sync, all with their defaults. One cluster is loaded at a time. */
final class TwoBuilds implements AutoCloseable {
    static final int NODES = 3;
    /** The suffix of the release's figures. */
    static final String RELEASE = "release";
    static final int ROUNDS = Integer.getInteger("rounds", 3);
    static final int TURN_S = Integer.getInteger("seconds", 20);
    static final int WARM_UP_S = Integer.getInteger("warm.seconds", 30);

    /** So that each run has rolls, flushes and deletions, and needs little space. */
    static final Map<String, String> SHORT_RETENTION = Map.of("segment.bytes", Integer.toString(256 << 20),
            "retention.bytes", Integer.toString(256 << 20));

    private static final String SETTINGS = LoadTopic.NODE_SETTINGS + "log.retention.check.interval.ms=2000\n";

    /** What is measured on one topic. */
    interface Turn<T> {
        T run(LoadTopic topic) throws Exception;
    }

    private final Path directory;
    private final ServerCluster own;
    private final ServerCluster release;
    private final Deque<LoadTopic> topics = new ArrayDeque<>();

    TwoBuilds(Path directory) throws Exception {
        this.directory = directory;
        own = TidemarkCluster.create(directory.resolve("own"), Clusters.launcher(), NODES, SETTINGS);
        release = TidemarkCluster.create(directory.resolve(RELEASE), releaseLauncher(), NODES, SETTINGS);
    }

    /** {@code -Drelease} names another commit, or the directory of a distribution. */
    static Path releaseLauncher() throws IOException, InterruptedException {
        return new EarlierBuilds(Path.of(System.getProperty("tidemark.root", ".")))
                .distribution(System.getProperty(RELEASE, "4e899b5ec")).resolve("bin/tidemark");
    }

    /** Starts both clusters, and creates a topic in each. */
    Pair<LoadTopic> start(int partitions, Map<String, String> ownConfigs, Map<String, String> releaseConfigs)
            throws Exception {
        own.startAll();
        release.startAll();
        topics.add(LoadTopic.create(own, partitions, ownConfigs));
        topics.add(LoadTopic.create(release, partitions, releaseConfigs));
        return new Pair<>(topics.getFirst(), topics.getLast());
    }

    /** Runs turns on the two topics alternately. No turn pays for the dirty pages of the one before. */
    <T> List<Pair<T>> measure(Pair<LoadTopic> both, int rounds, Turn<T> turn) throws Exception {
        List<Pair<T>> results = new ArrayList<>();
        for (int i = 0; i < rounds; i++) {
            SystemSync.sync(directory);
            T ofOwn = turn.run(both.subject());
            SystemSync.sync(directory);
            results.add(new Pair<>(ofOwn, turn.run(both.baseline())));
        }
        return results;
    }

    static void putLatencies(Figures figures, String name, List<Pair<ResponseTimes>> rounds) {
        figures.put(name + "_p50_ms", RELEASE, rounds, each -> each.percentileMs(50));
        figures.put(name + "_p99_ms", RELEASE, rounds, each -> each.percentileMs(99));
        figures.put(name + "_p999_ms", RELEASE, rounds, each -> each.percentileMs(99.9));
    }

    @Override
    public void close() throws IOException {
        try (own; release) {
            for (LoadTopic each : topics)
                each.close();
        }
    }
}
