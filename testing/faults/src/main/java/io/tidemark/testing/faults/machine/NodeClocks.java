package io.tidemark.testing.faults.machine;

import io.tidemark.testing.cluster.NodeHosts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A wall clock for each node, by the library faketime, which the nodes load. Their monotonic clocks stay as they are,
 * as when an operator or a time server changes a machine's time.
 */
public final class NodeClocks {
    private static final String LIBRARY = "libfaketimeMT.so.1";

    /** Where distributions install it. */
    private static final List<Path> FOLDERS = List.of(Path.of("/usr/lib"), Path.of("/usr/lib64"),
            Path.of("/usr/local/lib"));

    private static final int SEARCHED_LEVELS = 3;

    private final Path library;
    private final Path directory;

    private NodeClocks(Path library, Path directory) {
        this.library = library;
        this.directory = directory;
    }

    /** Creates clocks that are right, with their files in a directory. */
    public static NodeClocks create(Path directory, int nodes) throws IOException {
        Path library = null;
        for (Path folder : FOLDERS) {
            if (library == null && Files.isDirectory(folder))
                library = find(folder);
        }
        if (library == null)
            throw new IOException("Faults of clocks need " + LIBRARY + ", as in Debian's package faketime");
        NodeClocks clocks = new NodeClocks(library, directory);
        for (int node = 1; node <= nodes; node++)
            clocks.reset(node);
        return clocks;
    }

    private static @Nullable Path find(Path folder) throws IOException {
        try (Stream<Path> files = Files.find(folder, SEARCHED_LEVELS,
                (file, _) -> file.getFileName().toString().equals(LIBRARY))) {
            return files.findFirst().orElse(null);
        }
    }

    /** Sets a node's clock by seconds, which may be negative, and lets it run faster or slower. */
    public void set(int node, long seconds, double rate) {
        // The library reads the file again each second; it must never find half of a line.
        Path written = directory.resolve("clock-" + node + ".new");
        try {
            Files.writeString(written, String.format(Locale.ROOT, "%+d x%.3f%n", seconds, rate));
            Files.move(written, file(node), StandardCopyOption.ATOMIC_MOVE,
                    StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sets a node's clock right again. */
    public void reset(int node) {
        set(node, 0, 1);
    }

    private Path file(int node) {
        return directory.resolve("clock-" + node);
    }

    /** Returns hosts whose nodes use these clocks. */
    public NodeHosts of(NodeHosts hosts) {
        return new NodeHosts() {
            @Override
            public String address(int node) {
                return hosts.address(node);
            }

            @Override
            public List<String> inside(int node, List<String> command) {
                List<String> all = new ArrayList<>(prefix(node));
                all.addAll(command);
                return hosts.inside(node, all);
            }
        };
    }

    /** Returns the words before a command that make a node use its clock. */
    private List<String> prefix(int node) {
        // With the library's "fix", which it chooses by itself, each timed wait of the JVM ends at once, in a busy loop.
        return List.of("env", "LD_PRELOAD=" + library, "FAKETIME_DONT_FAKE_MONOTONIC=1",
                "FAKETIME_FORCE_MONOTONIC_FIX=0", "FAKETIME_DISABLE_SHM=1", "FAKETIME_CACHE_DURATION=1",
                "FAKETIME_TIMESTAMP_FILE=" + file(node));
    }
}
