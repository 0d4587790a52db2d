package io.tidemark.replication.journal;

import io.tidemark.common.port.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;

/**
 * The empty file {@code journal-GENERATION} in the directory of a log. A replay applies an entry only while the marker of
 * its generation is there. So deleting the marker revokes all entries of the log and needs no room in the journal, and a
 * log that takes the name of another one gets none of its entries. Stateless; blocks.
 */
public final class GenerationMarker {
    private static final String PREFIX = "journal-";

    private GenerationMarker() {}

    /** Whether a log has a marker, and so has had a synced commit. */
    public static boolean isAnySet(Disk disk, Path log) throws IOException {
        return disk.names(log).stream().anyMatch(name -> name.startsWith(PREFIX));
    }

    static boolean isSet(Disk disk, Path log, long generation) throws IOException {
        return disk.exists(path(log, generation));
    }

    /** Replaces the marker that an earlier process may have left. The caller syncs the directory. */
    static void set(Disk disk, Path log, long generation) throws IOException {
        disk.open(path(log, generation), Disk.Mode.APPEND).close();
        for (String name : disk.names(log)) {
            if (name.startsWith(PREFIX) && !log.resolve(name).equals(path(log, generation)))
                disk.delete(log.resolve(name));
        }
    }

    static void clear(Disk disk, Path log, long generation) throws IOException {
        disk.delete(path(log, generation));
        disk.syncDirectory(log);
    }

    private static Path path(Path log, long generation) {
        return log.resolve(PREFIX + HexFormat.of().toHexDigits(generation));
    }
}
