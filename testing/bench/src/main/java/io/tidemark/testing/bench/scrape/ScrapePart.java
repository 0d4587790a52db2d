package io.tidemark.testing.bench.scrape;

import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.LatencyProbe;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.bench.ProcessCost;
import io.tidemark.testing.bench.scrape.Scraper.Scrape;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.FreePorts;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Measures a node with 10,000 partitions and 5,000 groups that have committed offsets: the time, the size and the
 * processor time of a scrape, and the latency of a client without scrapes and with them, one every 15 seconds or one
 * each second.
 */
public final class ScrapePart implements Part {
    private static final int ROUNDS = Integer.getInteger("rounds", 3);
    private static final int TOPICS = 100;
    private static final int PARTITIONS = 100;
    private static final int GROUPS = 5_000;
    private static final int WARM_UP_RECORDS = 10_000;
    private static final int WARM_UP_SCRAPES = 50;
    private static final int SCRAPES = 20;
    private static final String TOPIC = "latency";

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        int port = FreePorts.take(1).getFirst();
        try (TidemarkCluster cluster = TidemarkCluster.create(directory, Clusters.launcher(), 1,
                "metrics.listener=127.0.0.1:" + port + "\n")) {
            cluster.startAll();
            String servers = cluster.bootstrapServers();
            CreatedTopics.create(servers, IntStream.range(0, TOPICS).mapToObj(i -> "topic-" + i).toList(),
                    PARTITIONS, 1);
            LaggingGroups.create(servers, "topic-0", PARTITIONS, GROUPS);
            CreatedTopics.create(servers, List.of(TOPIC), 6, 1);
            LatencyProbe.measure(servers, TOPIC, WARM_UP_RECORDS);
            Scraper scraper = new Scraper(port);
            long node = cluster.process(1).pid();
            putScrapes(figures, scraper, node);
            OtherLoad others = new OtherLoad(node, ProcessHandle.current().pid());
            new ScrapedTurns(scraper, others, 15_000, 15_000).measure(servers, TOPIC, 4 * ROUNDS, figures,
                    "scraped_15s_");
            new ScrapedTurns(scraper, others, 3_000, 1_000).measure(servers, TOPIC, 20 * ROUNDS, figures,
                    "scraped_1s_");
        }
    }

    private static void putScrapes(Figures figures, Scraper scraper, long node) throws Exception {
        figures.put("scrape_first_ms", scraper.scrape().ms());
        for (int i = 0; i < WARM_UP_SCRAPES; i++)
            scraper.scrape();
        double before = ProcessCost.of(node).cpuS();
        List<Scrape> scrapes = new ArrayList<>();
        for (int i = 0; i < SCRAPES; i++)
            scrapes.add(scraper.scrape());
        figures.put("scrape_cpu_ms", 1e3 * (ProcessCost.of(node).cpuS() - before) / SCRAPES);
        scrapes.sort(Comparator.comparingDouble(Scrape::ms));
        figures.put("scrape_min_ms", scrapes.getFirst().ms());
        figures.put("scrape_median_ms", scrapes.get(SCRAPES / 2).ms());
        figures.put("scrape_max_ms", scrapes.getLast().ms());
        figures.put("scrape_mb", scrapes.getLast().bytes() / 1e6);
    }
}
