package io.tidemark.testing.bench;

import io.tidemark.testing.bench.against.BuildComparison;
import io.tidemark.testing.bench.against.EarlierBuilds;
import io.tidemark.testing.bench.load.DisruptionTotals;
import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.DirectoryTree;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares the CPU time of the hot paths with an earlier commit, and fails if one has become slower. The argument is a
 * commit, or the directory of a built distribution; further ones select paths by name, and {@code --dir DIR} sets the
 * directory. The exit code is 0 if no path is slower beyond the noise, 1 if one is, and 2 if the comparison failed.
 */
final class AgainstBench {
    private static final int SLOWER = 1;
    private static final int FAILED = 2;

    private AgainstBench() {}

    public static void main(String[] arguments) {
        try {
            System.exit(isSlower(new ArrayList<>(List.of(arguments))) ? SLOWER : 0);
        } catch (IllegalArgumentException e) {
            System.err.println("bench against: " + e.getMessage());
            System.exit(FAILED);
        } catch (Exception | AssertionError e) {
            System.err.print("bench against: the comparison failed: ");
            e.printStackTrace(System.err);
            System.exit(FAILED);
        }
    }

    private static boolean isSlower(List<String> arguments) throws Exception {
        Path parent = BenchmarkRunner.directory(arguments);
        if (arguments.isEmpty())
            throw new IllegalArgumentException("name a commit, or the directory of a built distribution");
        List<String> paths = BuildComparison.checked(arguments.subList(1, arguments.size()));
        Path earlier = new EarlierBuilds(Path.of(System.getProperty("tidemark.root", ".")))
                .distribution(arguments.getFirst());
        Figures figures = BenchmarkRunner.machine();
        figures.put("earlier", earlier.toString());
        DisruptionTotals disruptions = DisruptionTotals.start();
        Path directory = Files.createTempDirectory(parent, "bench-");
        try {
            List<String> slower = new BuildComparison(ChosenServers.INSTALLATION, earlier, paths)
                    .measure(directory, figures);
            disruptions.put("total", figures);
            figures.put("slower", String.join(" ", slower));
            System.out.println(figures.json());
            return !slower.isEmpty();
        } finally {
            DirectoryTree.delete(directory);
        }
    }
}
