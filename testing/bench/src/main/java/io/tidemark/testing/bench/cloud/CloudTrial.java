package io.tidemark.testing.bench.cloud;

import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.light.LightWriter;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.flood.Flood;
import io.tidemark.testing.cluster.flood.FloodClient;
import io.tidemark.testing.cluster.flood.FloodCounts;
import io.tidemark.testing.cluster.flood.FloodProcess;
import io.tidemark.testing.cluster.liveness.Disruptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.apache.kafka.common.KafkaException;

/** One case on one product: its live writers, and the figures that all cases have. Used by one thread. */
final class CloudTrial {
    static final List<FloodClient> CLIENTS = List.of(FloodClient.JAVA, FloodClient.LIBRDKAFKA);

    private static final int WARM_UP_MS = Integer.getInteger("warm.ms", 5_000);
    /** Some effects of a fault come after its end, such as the fencing of a broker by a controller that has resumed. */
    private static final int AFTERMATH_MS = 2_000;
    private static final int MAX_FAILURE_LENGTH = 300;
    /** A flood ends before the images fill the disk of this machine. */
    private static final long MIN_FREE_BYTES = 4L << 30;

    private final CloudCase subject;
    private final CloudCluster cluster;
    private final String suffix;
    private final Figures figures;
    /** The same figures with short keys, for the line that is printed at once. */
    private final Figures summary = new Figures();
    private final Map<String, LightWriter> writers = new LinkedHashMap<>();
    private final List<String> failures = new ArrayList<>();
    private final Set<Integer> killed = new HashSet<>();
    private FloodCounts counts = FloodCounts.NONE;
    private Disruptions before = Disruptions.NONE;
    private long beginNanos = System.nanoTime();

    /** @param suffix the end of the product's keys */
    CloudTrial(CloudCase subject, CloudCluster cluster, String suffix, Figures figures) {
        this.subject = subject;
        this.cluster = cluster;
        this.suffix = suffix;
        this.figures = figures;
    }

    /** Runs the case and prints its figures. A cluster that stops answering is a result, so those up to then are kept. */
    void run() throws Exception {
        try {
            subject.run(cluster, this);
            audit();
        } catch (IOException | ExecutionException | TimeoutException | KafkaException | AssertionError e) {
            fail(e.toString());
        } finally {
            writers.values().forEach(LightWriter::close);
        }
        Disruptions disruptions = cluster.servers().disruptions().since(before);
        figures.put(subject.name(), suffix, disruptions);
        put("failures", failures.size());
        if (!failures.isEmpty())
            figures.put(subject.name() + "_failed" + suffix, String.join("; ", failures));
        System.err.println(
                "bench cloud: " + subject.name() + suffix + ": " + summary.lines().strip().replace('\n', ' ')
                        + "; " + disruptions + (failures.isEmpty() ? "" : "; " + failures));
        cluster.keepOutput(subject.name() + suffix);
    }

    static String nameOf(FloodClient client) {
        return client.name().toLowerCase(Locale.ROOT);
    }

    /** Each live writer has a topic of its own. */
    String topicOf(String writer) {
        return subject.name() + "-" + writer;
    }

    List<String> liveTopics() {
        return writers.keySet().stream().map(this::topicOf).toList();
    }

    /** Starts a live writer of each library, on a new topic of which each node leads one partition. */
    void startWriters() throws Exception {
        for (FloodClient client : CLIENTS) {
            cluster.create(
                    CloudCluster.spread(topicOf(nameOf(client)), CloudCluster.NODES, CloudCluster.NODES));
            startWriter(nameOf(client), client, IntStream.range(0, CloudCluster.NODES).boxed().toList());
        }
    }

    /** Starts a live writer whose topic exists. */
    void startWriter(String writer, FloodClient client, List<Integer> partitions) throws Exception {
        writers.put(writer, LightWriter.onDefaults(client, cluster.servers().bootstrapServers(),
                topicOf(writer), partitions));
    }

    /** Lets the writers warm up. Their waits and the disruptions count from then on. */
    void begin() throws Exception {
        Pause.ms(WARM_UP_MS);
        if (!awaitAnswers(System.nanoTime()))
            throw new IOException("The records of the warm-up were not acknowledged");
        before = cluster.servers().disruptions();
        beginNanos = System.nanoTime();
    }

    /** Makes the disruptions before {@link #begin} count too. */
    void countFromFirstStart() {
        before = Disruptions.NONE;
    }

    double secondsSinceBegin() {
        return (System.nanoTime() - beginNanos) / 1e9;
    }

    /** Stops the writers, and adds their waits. Only the longest wait includes the aftermath. */
    void end() throws Exception {
        long endNanos = System.nanoTime();
        Pause.ms(AFTERMATH_MS);
        writers.values().forEach(LightWriter::stop);
        if (!awaitAnswers(Long.MAX_VALUE))
            fail("records of the live writers were not acknowledged");
        writers.forEach((name, writer) -> {
            put(name + "_p99_ms", writer.p99Ms(beginNanos, endNanos));
            put(name + "_longest_ms", writer.longestMs(beginNanos, Long.MAX_VALUE));
        });
    }

    private boolean awaitAnswers(long dueNanos) throws Exception {
        return CloudCluster.holdsWithin(CloudCluster.PATIENCE,
                () -> writers.values().stream().allMatch(each -> each.isAcknowledgedUpTo(dueNanos)));
    }

    /** Kills a node, whose end is then no failure. */
    void kill(int node) throws Exception {
        killed.add(node);
        cluster.servers().process(node).kill();
    }

    /** Sends a flood with librdkafka, and waits for its answers. */
    FloodProcess.Written write(Flood flood) throws IOException, InterruptedException {
        try (FloodProcess process = new FloodProcess(FloodClient.LIBRDKAFKA.program(),
                cluster.servers().bootstrapServers(), cluster.home())) {
            FloodProcess.Written written = process.write(flood, CloudCluster.PATIENCE,
                    () -> cluster.home().toFile().getUsableSpace() < MIN_FREE_BYTES);
            if (written.ending() != FloodProcess.Ending.FINISHED)
                fail("the writers were killed at the " + written.ending());
            return written;
        }
    }

    /** Adds the records of other clients than the live writers. */
    void count(FloodCounts more) {
        counts = counts.plus(more);
    }

    private void audit() {
        ServerCluster servers = cluster.servers();
        for (int node : servers.nodes()) {
            if (!servers.process(node).isAlive() && !killed.contains(node))
                fail("node " + node + " exited with " + servers.process(node).exitCode());
        }
        writers.values()
                .forEach(each -> count(each.audit(servers.bootstrapServers(), CloudCluster.PATIENCE)));
        put("acknowledged", (double) counts.acknowledged());
        put("unacknowledged", (double) counts.unacknowledged());
        put("lost", (double) counts.lost());
        put("duplicates", (double) counts.duplicates());
        put("foreign", (double) counts.foreign());
    }

    /** Leaves out a figure that could not be measured. */
    void put(String figure, double value) {
        if (!Double.isFinite(value))
            return;
        figures.put(subject.name() + "_" + figure + suffix, value);
        summary.put(figure, value);
    }

    void fail(String reason) {
        failures.add(reason.substring(0, Math.min(reason.length(), MAX_FAILURE_LENGTH))
                .replaceAll("\\p{Cntrl}+", " "));
    }
}
