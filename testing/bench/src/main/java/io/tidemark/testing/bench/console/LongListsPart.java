package io.tidemark.testing.bench.console;

import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.bench.Stopwatch;
import io.tidemark.testing.bench.scrape.LaggingGroups;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.FreePorts;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** Loads the console's lists from one of three nodes that have many topics and groups. */
public final class LongListsPart implements Part {
    private static final int TOPICS = Integer.getInteger("topics", 10_000);
    private static final int GROUPS = Integer.getInteger("groups", 15_000);
    private static final int NODES = 3;
    private static final int TOPICS_AT_ONCE = 500;
    private static final int READ_PARTITIONS = 12;
    private static final int LOADS = 21;
    private static final int PAUSE_MS = 200;
    private static final Map<String, String> LISTS = Map.of("topics", "topics?page=2", "topics_filtered",
            "topics?q=77",
            "groups", "groups?page=2", "topic_groups", "topic-groups?name=read", "partitions", "partitions",
            "clients", "clients", "changes", "changes", "overview", "overview");

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        List<Integer> ports = FreePorts.take(NODES);
        try (TidemarkCluster cluster = TidemarkCluster.create(directory,
                node -> directory.resolve("data-" + node), Clusters.launcher(), NODES,
                node -> "http.listener=http://127.0.0.1:" + ports.get(node - 1)
                        + "\n")) {
            cluster.startAll();
            fill(cluster.bootstrapServers());
            for (var list : new TreeMap<>(LISTS).entrySet())
                load(list.getKey(),
                        URI.create("http://127.0.0.1:" + ports.getFirst() + "/console/" + list.getValue()),
                        figures);
        }
        figures.put("slowest_list_ms", highest(figures, "_ms"));
        figures.put("largest_list_kb", highest(figures, "_kb"));
    }

    private static void fill(String servers) throws Exception {
        CreatedTopics.create(servers, List.of("read"), READ_PARTITIONS, NODES);
        LaggingGroups.create(servers, "read", READ_PARTITIONS, GROUPS);
        for (List<String> names : IntStream.range(1, TOPICS).mapToObj(each -> "topic-" + each)
                .gather(Gatherers.windowFixed(TOPICS_AT_ONCE)).toList())
            CreatedTopics.create(servers, names, 1, NODES);
    }

    private static void load(String name, URI page, Figures figures) throws Exception {
        double[] ms = new double[LOADS];
        int bytes = 0;
        for (int i = 0; i < LOADS; i++) {
            Pause.ms(PAUSE_MS);
            Stopwatch watch = new Stopwatch();
            try (InputStream body = page.toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
                bytes = body.readAllBytes().length;
            }
            ms[i] = 1e3 * watch.stop().wallS();
        }
        figures.put(name + "_first_ms", ms[0]);
        figures.put(name + "_ms", Figures.median(ms));
        figures.put(name + "_kb", bytes / 1e3);
    }

    private static double highest(Figures figures, String unit) {
        return LISTS.keySet().stream().mapToDouble(each -> figures.number(each + unit)).max().orElseThrow();
    }
}
