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
 * @param totalS that of all their threads, in seconds
 * @param compilerS that of each thread of a JIT compiler, by its directory in {@code /proc}
 */
record NodeCpu(double totalS, Map<Path, Double> compilerS) {
    private static final Pattern COMPILER = Pattern.compile("\\(C[12] Compiler");

    static NodeCpu of(ServerCluster cluster) throws IOException {
        Map<Path, Double> compilerS = new HashMap<>();
        for (int node : cluster.nodes()) {
            Path tasks = Path.of("/proc", Long.toString(cluster.process(node).pid()), "task");
            try (Stream<Path> threads = Files.list(tasks)) {
                threads.forEach(thread -> addIfCompiler(thread, compilerS));
            }
        }
        return new NodeCpu(ProcessCost.of(cluster).cpuS(), compilerS);
    }

    private static void addIfCompiler(Path thread, Map<Path, Double> compilerS) {
        try {
            String stat = Files.readString(thread.resolve("stat"));
            if (COMPILER.matcher(stat).find())
                compilerS.put(thread, ProcessCost.cpuS(stat));
        } catch (IOException ended) {
            // The thread has ended since the directory was listed.
        }
    }

    double secondsSince(NodeCpu earlier) {
        return totalS - earlier.totalS;
    }

    /** Omits compiler threads that have ended meanwhile; the JVM ends only those that have been idle for a while. */
    double compilerSecondsSince(NodeCpu earlier) {
        return compilerS.entrySet().stream()
                .mapToDouble(each -> each.getValue() - earlier.compilerS.getOrDefault(each.getKey(), 0.0))
                .sum();
    }
}
