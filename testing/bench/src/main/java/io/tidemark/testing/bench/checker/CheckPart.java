package io.tidemark.testing.bench.checker;

import io.tidemark.cli.verify.check.CheckResult;
import io.tidemark.cli.verify.check.HistoryChecker;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.bench.Stopwatch;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Writes a faultless history of a certain length and checks it.
 *
 * @param name the part's name, which its figures have in their names
 */
public record CheckPart(String name, int operations) implements Part {
    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        Stopwatch writing = new Stopwatch();
        HistoryFilling.write(directory, operations);
        System.err.printf("bench checker: wrote %,d operations in %.1f s%n", operations,
                writing.stop().wallS());
        Stopwatch stopwatch = new Stopwatch();
        CheckResult result = HistoryChecker.check(directory);
        stopwatch.stop();
        if (result.faults() > 0 || result.operations() < operations)
            throw new IllegalStateException("the check of a faultless history says " + result);
        figures.put("check_" + name + "_s", stopwatch.wallS());
        figures.put("check_" + name + "_cpu_s", stopwatch.cpuS());
        figures.put("check_" + name + "_cpu_us_per_operation", stopwatch.cpuS() * 1e6 / result.operations());
        figures.put("check_" + name + "_old_generation_mb", oldGenerationPeak() / 1e6);
        figures.put("check_" + name + "_file_mb", bytes(directory) / 1e6);
        figures.put("check_" + name + "_records_sent", (double) result.confirmed());
        figures.put("check_" + name + "_records_read", (double) result.read());
    }

    /** The most bytes that the old generation has had, garbage included. */
    private static long oldGenerationPeak() {
        List<MemoryPoolMXBean> pools = ManagementFactory.getMemoryPoolMXBeans();
        return pools.stream().filter(each -> each.getName().contains("Tenured"))
                .mapToLong(each -> each.getPeakUsage().getUsed()).sum();
    }

    private static long bytes(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.mapToLong(each -> each.toFile().length()).sum();
        }
    }
}
