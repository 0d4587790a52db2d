package io.tidemark.testing.faults.machine;

import io.tidemark.testing.cluster.NodeHosts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * A wall clock for each node, by the library faketime, which the nodes load. Their monotonic clocks stay as they are,
 * as when an operator or a time server changes a machine's time.
 */
public final class NodeClocks {
    private static final String LIBRARY = "libfaketimeMT.so.1";

    private static final String FIND = "find /usr/lib /usr/lib64 /usr/local/lib -maxdepth 3 -name \"$1\" 2> /dev/null || true";
    /** The library reads the file again each second; it must never find half of a line. */
    private static final String WRITE = "echo \"$2\" > \"$1.$$\" && mv \"$1.$$\" \"$1\"";

    private final MachineShell hosts;
    private final Path directory;
    private final String library;
    private final Set<Integer> ahead = ConcurrentHashMap.newKeySet();
    /** Whether several clocks were ahead, from each time of this machine on. */
    private final NavigableMap<Long, Boolean> severalAhead = new ConcurrentSkipListMap<>(
            Map.of(Long.MIN_VALUE, false));

    private NodeClocks(MachineShell hosts, Path directory, String library) {
        this.hosts = hosts;
        this.directory = directory;
        this.library = library;
    }

    /**
     * Creates clocks that are right.
     *
     * @throws IOException if the machines lack the library
     */
    static NodeClocks create(Hosts hosts, int nodes) throws IOException {
        return create(hosts, hosts.shared(), nodes);
    }

    /** The same for nodes of this machine, with the clocks' files in a directory. */
    public static NodeClocks create(Path directory, int nodes) throws IOException {
        return create((_, command) -> CommandResult.ofLocal(command), directory, nodes);
    }

    private static NodeClocks create(MachineShell hosts, Path directory, int nodes) throws IOException {
        String library = hosts.shell(1, FIND, LIBRARY).lines().findFirst().orElseThrow(
                () -> new IOException(
                        "Faults of clocks need " + LIBRARY + ", as in Debian's package faketime"));
        NodeClocks clocks = new NodeClocks(hosts, directory, library);
        for (int node = 1; node <= nodes; node++)
            clocks.reset(node);
        return clocks;
    }

    /** Sets a node's clock by seconds, which may be negative, and lets it run faster or slower. */
    public void set(int node, long seconds, double rate) throws IOException {
        hosts.shell(node, WRITE, file(node), String.format(Locale.ROOT, "%+d x%.3f", seconds, rate));
        if (seconds > 0 || rate > 1)
            ahead.add(node);
        else
            ahead.remove(node);
        severalAhead.put(System.currentTimeMillis(), ahead.size() > 1);
    }

    /** Returns whether more than one clock was ahead at any time of a span. Those may then have been the majority. */
    public boolean wereSeveralAhead(long fromMs, long untilMs) {
        return severalAhead.subMap(Objects.requireNonNull(severalAhead.floorKey(fromMs)), true, untilMs, true)
                .containsValue(true);
    }

    /** Sets a node's clock right again. */
    public void reset(int node) throws IOException {
        set(node, 0, 1);
    }

    private Path file(int node) {
        return directory.resolve("clock-" + node);
    }

    /** Returns places of this machine whose nodes use these clocks. */
    public NodeHosts of(NodeHosts places) {
        return new NodeHosts() {
            @Override
            public String address(int node) {
                return places.address(node);
            }

            @Override
            public List<String> inside(int node, List<String> command) {
                List<String> all = new ArrayList<>(prefix(node));
                all.addAll(command);
                return places.inside(node, all);
            }
        };
    }

    /** Returns the words before a command that make a node use its clock. */
    List<String> prefix(int node) {
        // With the library's "fix", which it chooses by itself, each timed wait of the JVM ends at once, in a busy loop.
        return List.of("env", "LD_PRELOAD=" + library, "FAKETIME_DONT_FAKE_MONOTONIC=1",
                "FAKETIME_FORCE_MONOTONIC_FIX=0", "FAKETIME_DISABLE_SHM=1", "FAKETIME_CACHE_DURATION=1",
                "FAKETIME_TIMESTAMP_FILE=" + file(node));
    }
}
