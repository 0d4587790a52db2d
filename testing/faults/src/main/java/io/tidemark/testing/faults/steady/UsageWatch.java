package io.tidemark.testing.faults.steady;

import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.TidemarkCluster;
import io.tidemark.testing.faults.machine.Machines;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/** Samples each {@link NodeResource} of each node while the workloads run. */
public final class UsageWatch {
    /**
     * What the nodes need for it. A sample of the heap pauses a node, which must cause no failover. The states of ended
     * producers and the markers of transactions expire during the first quarter of an hour, instead of after a day.
     * The cache of remote chunks fills up in that time too, as the readers seek in a growing history.
     */
    public static final String SETTINGS = TidemarkCluster.PATIENT + """
            producer.id.expiration.ms=300000
            log.cleaner.delete.retention.ms=300000
            remote.log.index.file.cache.total.size.bytes=67108864
            """;

    private static final int SAMPLES = 60;

    private record Watched(NodeResource resource, int node, List<Long> samples) {}

    private final Machines machines;
    private final List<Watched> watched = new ArrayList<>();

    public UsageWatch(Machines machines) {
        this.machines = machines;
        for (NodeResource resource : NodeResource.values()) {
            for (int node = 1; node <= machines.nodes(); node++)
                watched.add(new Watched(resource, node, new ArrayList<>()));
        }
    }

    /** Samples for some time, and writes a line for each sample to a file. */
    public void sample(Duration duration, Path file) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        try (Writer out = Files.newBufferedWriter(file)) {
            out.write("second\tnode\tresource\tvalue\n");
            for (int sample = 1; sample <= SAMPLES; sample++) {
                Duration due = duration.multipliedBy(sample).dividedBy(SAMPLES);
                Pause.ms(Math.max(0, due.minusNanos(System.nanoTime() - begin).toMillis()));
                for (Watched each : watched) {
                    each.samples().add(each.resource().measure(machines, each.node()));
                    out.write(due.toSeconds() + "\t" + each.node() + "\t" + each.resource().label() + "\t"
                            + each.samples().getLast() + "\n");
                }
                out.flush();
            }
        }
    }

    /**
     * Returns a sentence for each resource that has kept growing.
     *
     * @param coverage receives headings with their figures
     */
    public List<String> findings(BiConsumer<String, String> coverage) {
        List<String> findings = new ArrayList<>();
        for (Watched each : watched) {
            String name = each.resource().label() + " of node " + each.node();
            UsageSeries series = new UsageSeries(each.samples());
            coverage.accept(name + " by quarter", series.toString());
            if (!series.levelsOff())
                findings.add(name + " has not levelled off: " + series);
        }
        return findings;
    }
}
