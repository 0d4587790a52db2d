package io.tidemark.testing.bench.load;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What the shards of one node have done.
 *
 * @param cpuNanos the CPU time of each shard's thread, by its directory in {@code /proc}
 * @param wakeUps how often the threads have gone to sleep, and so had to be woken up
 * @param handOvers the tasks that the shards got from other threads; NaN if the node does not count them
 */
public record ShardActivity(Map<Path, Long> cpuNanos, double wakeUps, double handOvers) {
    /** Reads the activity since the node's start. */
    public static ShardActivity of(long pid, int metricsPort) throws IOException {
        Map<Path, Long> cpuNanos = new HashMap<>();
        double wakeUps = 0;
        for (Path shard : shardsOf(pid)) {
            cpuNanos.put(shard, NodeCpu.nanosOf(shard));
            wakeUps += sum("voluntary_ctxt_switches", Files.readString(shard.resolve("status")));
        }
        try (InputStream page = URI.create("http://127.0.0.1:" + metricsPort + "/metrics").toURL()
                .openStream()) {
            String metrics = new String(page.readAllBytes(), StandardCharsets.UTF_8);
            return new ShardActivity(cpuNanos, wakeUps, sum("tidemark_shard_handovers_total", metrics));
        }
    }

    /** Returns the directories of a node's shards in {@code /proc}. */
    public static List<Path> shardsOf(long pid) throws IOException {
        try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(pid), "task"))) {
            return threads.filter(thread -> isShard(nameOf(thread))).toList();
        }
    }

    public static boolean isShard(String threadName) {
        return threadName.matches("shard-\\d+");
    }

    private static String nameOf(Path thread) {
        try {
            return Files.readString(thread.resolve("comm")).strip();
        } catch (IOException ended) {
            return "";
        }
    }

    /** Adds up the last words of the lines that begin with a name; returns NaN if there is no such line. */
    static double sum(String name, String text) {
        return text.lines().filter(line -> line.startsWith(name))
                .mapToDouble(line -> Double.parseDouble(line.replaceFirst(".*\\s", "")))
                .reduce(Double::sum).orElse(Double.NaN);
    }

    public ShardActivity since(ShardActivity earlier) {
        Map<Path, Long> used = new HashMap<>(cpuNanos);
        earlier.cpuNanos.forEach((shard, nanos) -> used.merge(shard, -nanos, Long::sum));
        return new ShardActivity(used, wakeUps - earlier.wakeUps, handOvers - earlier.handOvers);
    }

    /** Returns the CPU time of the busiest shard, divided by the mean of all. */
    public double busiestToMean() {
        LongSummaryStatistics all = cpuNanos.values().stream().mapToLong(each -> each).summaryStatistics();
        return all.getMax() / all.getAverage();
    }
}
