package io.tidemark.replication.journal;

import io.tidemark.common.port.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Decides which entries of a journal belong into their files, given in the order of the journal. Blocks. */
final class ReplayRules {
    private static final long NOT_REPLAYED = -1;

    private record Target(String name, long generation) {}

    private final Disk disk;
    private final Path directory;
    private final Map<Target, Long> sizes = new HashMap<>();

    ReplayRules(Disk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
    }

    /**
     * Returns whether an entry continues or repeats what its file has. One beyond the end was never acknowledged: its commit
     * had waited for earlier bytes to be synced in place. One within the file is written again, since a power failure can
     * leave a file its length without its bytes.
     */
    boolean accept(Frame.Entry entry) throws IOException {
        Target target = new Target(entry.name(), entry.generation());
        Long known = sizes.get(target);
        long size = known != null ? known : sizeOf(target);
        boolean isAccepted = entry.position() <= size;
        sizes.put(target, isAccepted ? Math.max(size, entry.position() + entry.bytes().remaining()) : size);
        return isAccepted;
    }

    /** A file is on disk before its first entry, so a missing one was deleted, and must not come back. */
    private long sizeOf(Target target) throws IOException {
        Path file = directory.resolve(target.name);
        return GenerationMarker.isSet(disk, Objects.requireNonNull(file.getParent()), target.generation)
                && disk.exists(file) ? disk.size(file) : NOT_REPLAYED;
    }
}
