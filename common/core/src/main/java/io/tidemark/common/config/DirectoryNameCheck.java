package io.tidemark.common.config;

import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.ConfigValues;
import io.tidemark.common.config.key.LogKeys;
import io.tidemark.common.config.key.QuorumKeys;
import io.tidemark.common.port.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Rejects directory names in the syntax of another kind of file, such as with quotes. The node would create a directory
 * with that literal name and start an empty cluster in it, while its data is elsewhere. An existing directory is
 * accepted. Blocks on the disk.
 */
final class DirectoryNameCheck {
    /** The keys whose values are directories that a node creates. */
    static final Set<ConfigKey<?>> KEYS = Set.of(LogKeys.LOG_DIR, LogKeys.LOG_DIRS,
            QuorumKeys.METADATA_LOG_DIR);

    private final Disk disk;

    DirectoryNameCheck(Disk disk) {
        this.disk = disk;
    }

    /** Checks each directory of a file that is in effect. */
    void check(ConfigValues values, List<String> problems, List<String> warnings) {
        ConfigKey<List<String>> logDirs = values.isSet(LogKeys.LOG_DIRS) ? LogKeys.LOG_DIRS : LogKeys.LOG_DIR;
        if (values.isSet(logDirs))
            values.get(logDirs).forEach(path -> check(logDirs.name(), path, problems, warnings));
        values.get(QuorumKeys.METADATA_LOG_DIR)
                .ifPresent(path -> check(QuorumKeys.METADATA_LOG_DIR.name(), path, problems, warnings));
    }

    private void check(String name, String path, List<String> problems, List<String> warnings) {
        Optional<String> problem = ForeignSyntax.inPath(name, path);
        if (problem.isEmpty())
            return;
        if (exists(path))
            warnings.add(name + " names the directory " + Path.of(path).toAbsolutePath()
                    + ", exactly as written; it exists, and is used.");
        else
            problems.add(problem.get());
    }

    private boolean exists(String path) {
        try {
            return disk.exists(Path.of(path));
        } catch (IOException unknown) {
            return false;
        }
    }
}
