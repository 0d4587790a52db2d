package io.tidemark.testing.bench.producers;

import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import java.nio.file.Path;

/**
 * Runs a load on a node whose heap is too small for it.
 *
 * @param name the prefix of the figures
 * @param heap a size for {@code -Xmx}
 */
public record FullBudgetPart(String name, StateLoad load, String heap) implements Part {
    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        LoadRun.measure(name, load, heap, directory, figures);
    }
}
