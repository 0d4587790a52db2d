package io.tidemark.testing.bench.producers;

import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;

/**
 * Compares a load with a tenth of it, each on a node of its own.
 *
 * @param name the prefix of the figures
 * @param loads creates a load of a size
 * @param heap a size for {@code -Xmx}; empty for the node's own choice
 */
public record ScalingPart(String name, int size, IntFunction<StateLoad> loads, String heap) implements Part {
    /** The figures that get a ratio. */
    public static final List<String> COMPARED = List.of("load_s", "load_cpu_s", "heap_mb", "rss_mb",
            "restart_s",
            "restart_cpu_s", "restart_heap_mb");

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        LoadRun.measure(name + "_tenth", loads.apply(size / 10), heap, directory, figures);
        LoadRun.measure(name, loads.apply(size), heap, directory, figures);
        for (String each : COMPARED)
            figures.put(name + "_" + each + "_ratio",
                    figures.number(name + "_" + each) / figures.number(name + "_tenth_" + each));
    }
}
