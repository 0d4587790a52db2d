package io.tidemark.testing.bench.load;

import io.tidemark.testing.bench.ProcessCost;
import io.tidemark.testing.cluster.ServerCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The CPU time that the nodes of a cluster have used so far.
 *
 * @param totalS that of the processes, which the kernel reports in ticks of 10 ms
 * @param steadyNanos that of each thread that is no JIT compiler, by its directory in {@code /proc}
 */
public record NodeCpu(double totalS, Map<Path, Long> steadyNanos) {
    private static final Pattern COMPILER = Pattern.compile("C[12] Compiler");

    public static NodeCpu of(ServerCluster cluster) throws IOException {
        Map<Path, Long> steadyNanos = new HashMap<>();
        for (int node : cluster.nodes()) {
            Path tasks = Path.of("/proc", Long.toString(cluster.process(node).pid()), "task");
            try (Stream<Path> threads = Files.list(tasks)) {
                threads.forEach(thread -> addUnlessCompiler(thread, steadyNanos));
            }
        }
        return new NodeCpu(ProcessCost.of(cluster).cpuS(), steadyNanos);
    }

    private static void addUnlessCompiler(Path thread, Map<Path, Long> steadyNanos) {
        try {
            if (!COMPILER.matcher(Files.readString(thread.resolve("comm"))).find())
                steadyNanos.put(thread, nanosOf(thread));
        } catch (IOException ended) {
            // The thread has ended since the directory was listed.
        }
    }

    static long nanosOf(Path thread) throws IOException {
        String schedule = Files.readString(thread.resolve("schedstat"));
        return Long.parseLong(schedule.substring(0, schedule.indexOf(' ')));
    }

    public double secondsSince(NodeCpu earlier) {
        return totalS - earlier.totalS;
    }

    /** Omits the compilers, and threads that have ended meanwhile; pools end only those that have long been idle. */
    public double steadySecondsSince(NodeCpu earlier) {
        return steadyNanos.entrySet().stream()
                .mapToLong(each -> each.getValue() - earlier.steadyNanos.getOrDefault(each.getKey(), 0L))
                .sum() / 1e9;
    }
}
