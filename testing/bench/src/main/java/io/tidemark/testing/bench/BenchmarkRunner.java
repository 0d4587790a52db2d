package io.tidemark.testing.bench;

import io.tidemark.testing.bench.load.DisruptionTotals;
import io.tidemark.testing.cluster.DirectoryTree;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Runs a benchmark of several parts, each in a JVM of its own. The arguments select parts by name, and {@code --dir
 * DIR} sets the directory and so the disk.
 *
 * @param name the benchmark's name in {@code scripts/bench}
 * @param main the class whose main method calls {@link #run}
 * @param flags additional JVM flags for each part, such as the heap size -Xmx256m
 * @param parts the parts by their names, in the order in which they are measured
 */
record BenchmarkRunner(String name, Class<?> main, List<String> flags, Map<String, Part> parts,
        Targets targets) {
    /** Measures the selected parts and prints one JSON object; in the JVM of a part it measures that part alone. */
    void run(String[] arguments) throws Exception {
        List<String> names = new ArrayList<>(List.of(arguments));
        if (names.size() == 3 && names.getFirst().equals("--part")) {
            measure(names.get(1), Path.of(names.get(2)));
            return;
        }
        Path directory = directory(names);
        for (String each : names) {
            if (parts.containsKey(each))
                continue;
            System.err.println(
                    "bench " + name + ": there is no part '" + each + "'; there are " + parts.keySet());
            System.exit(2);
        }
        Figures figures = machine();
        for (String each : names.isEmpty() ? parts.keySet() : names)
            figures.putLines(runInChildJvm(each, directory));
        figures.put("missed", String.join(" ", targets.missed(figures)));
        System.out.println(figures.json());
    }

    /** Returns the figures that describe the machine, with which each output begins. */
    static Figures machine() {
        Figures figures = new Figures();
        figures.put("cores", Runtime.getRuntime().availableProcessors());
        figures.put("java", Runtime.version().toString());
        figures.put("load_average", ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
        return figures;
    }

    /** Removes {@code --dir DIR} from the arguments and returns the directory; the default is one of the build. */
    static Path directory(List<String> arguments) throws IOException {
        int option = arguments.indexOf("--dir");
        Path parent = Path.of(System.getProperty("tidemark.root", "."), "deploy", "target");
        if (option >= 0 && option + 1 < arguments.size()) {
            parent = Path.of(arguments.remove(option + 1));
            arguments.remove(option);
        }
        return Files.createDirectories(parent).toAbsolutePath();
    }

    private String runInChildJvm(String part, Path parent) throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory(parent, "bench-");
        long before = System.nanoTime();
        try {
            return ChildJvm.runWith(flags, main, "--part", part, directory.toString());
        } finally {
            DirectoryTree.delete(directory);
            System.err.printf("bench %s: %s took %.1f s%n", name, part, (System.nanoTime() - before) / 1e9);
        }
    }

    private void measure(String part, Path directory) throws Exception {
        Figures figures = new Figures();
        DisruptionTotals disruptions = DisruptionTotals.start();
        Objects.requireNonNull(parts.get(part)).measure(directory, figures);
        disruptions.put(part.replace('-', '_') + "_total", figures);
        System.out.print(figures.lines());
    }
}
