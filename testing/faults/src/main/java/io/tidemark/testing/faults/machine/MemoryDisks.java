package io.tidemark.testing.faults.machine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A tmpfs in the container of each node. An unprivileged container cannot make a file system return I/O errors, so a
 * failed disk refuses what it can: each write to an open file fails with EFBIG, and each operation on a path with
 * EACCES. Open files can still be read and synced.
 */
final class MemoryDisks extends NodeDisks {
    private static final Path DIRECTORY = Path.of("/disk");
    /** The mount point and the options of the tmpfs. */
    static final Map<String, String> MOUNT = Map.of(DIRECTORY.toString(), "size=" + MEGABYTES + "m");
    /** A process may have ended meanwhile. */
    private static final String FAIL = """
            for pid in $2; do prlimit --pid $pid --fsize=0 || [[ ! -e /proc/$pid ]]; done
            chmod 000 "$1"
            """;

    MemoryDisks(Hosts hosts) {
        super(hosts);
    }

    @Override
    Path directory(int node) {
        return DIRECTORY;
    }

    @Override
    public void fail(int node, List<Long> pids) throws IOException {
        hosts.shell(node, FAIL, DIRECTORY,
                pids.stream().map(String::valueOf).collect(Collectors.joining(" ")));
    }

    @Override
    public void cutPower(List<Integer> nodes, List<Long> pids) {
        throw new UnsupportedOperationException("A tmpfs cannot lose only what was not synced");
    }

    @Override
    public void restart(int node) throws IOException {
        hosts.shell(node, "chmod 755 \"$1\"", DIRECTORY);
    }

    @Override
    public void stall(List<Integer> nodes) {
        throw new UnsupportedOperationException("A tmpfs cannot be frozen");
    }

    @Override
    public void resume(List<Integer> nodes) {
        // No disk has stalled.
    }
}
