package io.tidemark.testing.bench.overload;

import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.light.LightWriter;
import io.tidemark.testing.bench.log.FullPageCache;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.flood.Flood;
import io.tidemark.testing.cluster.flood.FloodAudit;
import io.tidemark.testing.cluster.flood.FloodCounts;
import io.tidemark.testing.cluster.flood.FloodProcess;
import io.tidemark.testing.cluster.liveness.Disruptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;

/**
 * Measures one case on one cluster, in steps. Each step writes to a new topic, reads it back and deletes it. A load
 * fits if its writers wait for answers as soon as a window is full; those of the overload have no window.
 */
final class OverloadRun implements AutoCloseable {
    private static final Duration WARM_UP = Duration.ofMillis(Integer.getInteger("warm.ms", 3_000));
    private static final Duration FITTING = Duration.ofMillis(Integer.getInteger("turn.ms", 2_000));
    private static final Duration OVERLOAD = Duration.ofMillis(Integer.getInteger("overload.ms", 12_000));
    /** Longer than the clients' request timeouts of 30 s, so that their retries are seen. */
    private static final Duration PATIENCE = Duration.ofSeconds(45);
    /** The bytes without an answer, of all writers together. */
    private static final int SMALL_WINDOW = 4_000_000;
    private static final int LARGE_WINDOW = 32_000_000;
    /** The writers are killed when a node stores this many times what they may send. */
    private static final int DISK_FACTOR = 2;
    private static final String LIGHT_TOPIC = "light";

    private record Step(Flood flood, FloodProcess.Written written, long endNanos, FloodCounts counts) {
        double seconds() {
            return (endNanos - written.startNanos()) / 1e9;
        }

        double mbPerS() {
            return flood.megabytes(counts.acknowledged() - counts.lost()) / seconds();
        }
    }

    private final OverloadCase subject;
    private final ServerCluster cluster;
    private final FloodProcess writers;
    private final OverloadFigures figures;
    private final Admin admin;
    private final List<String> failures = new ArrayList<>();
    private FloodCounts counts = FloodCounts.NONE;
    private int steps;

    OverloadRun(OverloadCase subject, ServerCluster cluster, FloodProcess writers, OverloadFigures figures) {
        this.subject = subject;
        this.cluster = cluster;
        this.writers = writers;
        this.figures = figures;
        admin = Clusters.admin(cluster.bootstrapServers());
    }

    /** A cluster that stops answering is a result, so the figures up to then are kept. */
    void measure(Path directory) throws Exception {
        new FloodTopic(cluster, admin, LIGHT_TOPIC, cluster.size()).create();
        Disruptions before = cluster.disruptions();
        try (LightWriter light = LightWriter.withoutLinger(cluster.bootstrapServers(), LIGHT_TOPIC,
                cluster.size());
                FullPageCache pageCache = new FullPageCache(directory)) {
            pageCache.fill();
            runSteps(light);
        } catch (IOException | ExecutionException | TimeoutException | KafkaException | AssertionError e) {
            failures.add("step " + steps + " has no counts: " + e);
        }
        for (int node : cluster.nodes()) {
            if (!cluster.process(node).isAlive())
                failures.add("node " + node + " exited with " + cluster.process(node).exitCode());
        }
        figures.put(counts, cluster.disruptions().since(before));
        figures.putFailures(failures);
    }

    private void runSteps(LightWriter light) throws Exception {
        step("warm-up", window(SMALL_WINDOW), WARM_UP);
        double small = fittingMbPerS(SMALL_WINDOW);
        double large = fittingMbPerS(LARGE_WINDOW);
        double best = Math.max(small, large);
        figures.put("best_mb_per_s", best);
        Step overload = step("overload", Flood.UNLIMITED, OVERLOAD);
        FloodProcess.Written written = overload.written();
        figures.put("mb_per_s", overload.mbPerS());
        figures.put("overload_s", overload.seconds());
        figures.put("offered_mb_per_s", overload.flood().megabytes(overload.counts().sent())
                / ((written.sentNanos() - written.startNanos()) / 1e9));
        figures.put("backlog_mb", overload.flood().megabytes(written.peakWaiting()));
        figures.put("light_p99_ms", light.p99Ms(written.startNanos(), overload.endNanos()));
        // The nodes have compiled more code by now, which would otherwise favour the overload.
        if (failures.isEmpty())
            best = Math.max(best, fittingMbPerS(small > large ? SMALL_WINDOW : LARGE_WINDOW));
        figures.put("best_mb_per_s", best);
        figures.put("share_of_best", overload.mbPerS() / best);
    }

    /** Returns 0 if the load has turned out not to fit. */
    private double fittingMbPerS(int windowBytes) throws Exception {
        Disruptions before = cluster.disruptions();
        Step step = step("window of " + windowBytes / 1_000_000 + " MB", window(windowBytes), FITTING);
        return step.counts().isEachStoredOnce() && cluster.disruptions().equals(before) ? step.mbPerS() : 0;
    }

    private int window(int bytes) {
        return bytes / subject.recordBytes() / subject.writers();
    }

    private Step step(String name, int window, Duration duration) throws Exception {
        steps++;
        int megabytes = Integer.getInteger("overload.mb", subject.megabytes());
        FloodTopic topic = new FloodTopic(cluster, admin, "flood" + steps, subject.partitions());
        Flood flood = new Flood(topic.name(), steps, subject.writers(), subject.recordBytes(),
                Math.toIntExact(megabytes * 1_000_000L / subject.recordBytes()), window, duration);
        topic.create();
        FloodProcess.Written written = writers.write(flood, PATIENCE,
                () -> topic.megabytesOnDisk() > DISK_FACTOR * megabytes);
        if (written.ending() == FloodProcess.Ending.FINISHED)
            topic.awaitCommitted(written.ledger().acknowledged());
        else
            failures.add(name + ": the writers were killed at the " + written.ending());
        Step step = new Step(flood, written, System.nanoTime(), FloodAudit.read(cluster.bootstrapServers(),
                flood, subject.partitions(), written.ledger(), PATIENCE));
        counts = counts.plus(step.counts());
        figures.log(String.format(Locale.ROOT, "%s: %.1f MB/s for %.1f s; %s", name, step.mbPerS(),
                step.seconds(),
                step.counts()));
        topic.delete();
        return step;
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
