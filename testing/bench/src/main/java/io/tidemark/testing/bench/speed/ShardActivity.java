package io.tidemark.testing.bench.speed;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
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
record ShardActivity(Map<Path, Long> cpuNanos, double wakeUps, double handOvers) {
    /** Reads the activity since the node's start. */
    static ShardActivity of(long pid, int metricsPort) throws IOException {
        Map<Path, Long> cpuNanos = new HashMap<>();
        double wakeUps = 0;
        try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(pid), "task"))) {
            for (Path shard : threads.filter(ShardActivity::isShard).toList()) {
                String schedule = Files.readString(shard.resolve("schedstat"));
                cpuNanos.put(shard, Long.parseLong(schedule.substring(0, schedule.indexOf(' '))));
                wakeUps += sum("voluntary_ctxt_switches", Files.readString(shard.resolve("status")));
            }
        }
        try (InputStream page = URI.create("http://127.0.0.1:" + metricsPort + "/metrics").toURL()
                .openStream()) {
            String metrics = new String(page.readAllBytes(), StandardCharsets.UTF_8);
            return new ShardActivity(cpuNanos, wakeUps, sum("tidemark_shard_handovers_total", metrics));
        }
    }

    private static boolean isShard(Path thread) {
        try {
            return Files.readString(thread.resolve("comm")).strip().matches("shard-\\d+");
        } catch (IOException ended) {
            return false;
        }
    }

    /** Adds up the last words of the lines that begin with a name; returns NaN if there is no such line. */
    static double sum(String name, String text) {
        return text.lines().filter(line -> line.startsWith(name))
                .mapToDouble(line -> Double.parseDouble(line.replaceFirst(".*\\s", "")))
                .reduce(Double::sum).orElse(Double.NaN);
    }

    ShardActivity since(ShardActivity earlier) {
        Map<Path, Long> used = new HashMap<>(cpuNanos);
        earlier.cpuNanos.forEach((shard, nanos) -> used.merge(shard, -nanos, Long::sum));
        return new ShardActivity(used, wakeUps - earlier.wakeUps, handOvers - earlier.handOvers);
    }

    /** Returns the CPU time of the busiest shard, divided by the mean of all. */
    double busiestToMean() {
        LongSummaryStatistics all = cpuNanos.values().stream().mapToLong(each -> each).summaryStatistics();
        return all.getMax() / all.getAverage();
    }
}
