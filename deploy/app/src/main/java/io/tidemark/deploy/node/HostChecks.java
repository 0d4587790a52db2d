package io.tidemark.deploy.node;

import io.tidemark.common.admin.text.ShellWord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/**
 * Finds mistakes in the setup of a machine with which a node starts, and which would show only later.
 *
 * @param system the JVM's system properties
 * @param isService whether systemd has started this process
 */
record HostChecks(Properties system, boolean isService) {
    private static final String ROOT = "root";

    static HostChecks ofProcess() {
        return new HostChecks(System.getProperties(),
                Long.toString(ProcessHandle.current().pid()).equals(System.getenv("SYSTEMD_EXEC_PID")));
    }

    /** Returns the warnings for a node with these data directories. */
    List<String> warnings(List<Path> directories) {
        return Stream.concat(
                directories.stream().flatMap(each -> Stream.of(temporaryData(each), otherOwner(each))),
                Stream.of(unloadableCodec("zstd will be refused", "ZstdTempFolder", "ZstdNativePath"),
                        unloadableCodec("snappy will be read slowly", "org.xerial.snappy.tempdir",
                                "org.xerial.snappy.use.systemlib")))
                .flatMap(Optional::stream).toList();
    }

    /** Kafka's sample file has such a directory. */
    private Optional<String> temporaryData(Path directory) {
        if (!isService || Stream.of("/tmp", "/var/tmp").noneMatch(directory::startsWith))
            return Optional.empty();
        return Optional.of(directory + " is temporary: the system may delete its data at any time, and with"
                + " PrivateTmp does so at each stop. Use a permanent directory in log.dirs and metadata.log.dir");
    }

    private Optional<String> otherOwner(Path directory) {
        if (!ROOT.equals(system.getProperty("user.name")))
            return Optional.empty();
        return owner(directory).filter(owner -> !owner.equals(ROOT))
                .map(owner -> ("Running as root in %s, which belongs to %s. Before that user starts the node"
                        + " again, run: chown -R %s: %s")
                        .formatted(directory, owner, ShellWord.of(owner), ShellWord.of(directory)));
    }

    private static Optional<String> owner(Path directory) {
        try {
            return Optional.of(Files.getOwner(directory).getName());
        } catch (IOException newOrFailed) {
            return Optional.empty();
        }
    }

    /** A codec unpacks its native library at its first use, where a failure looks like a corrupt batch. */
    private Optional<String> unloadableCodec(String effect, String directoryKey, String installedKey) {
        Path directory = Path.of(system.getProperty(directoryKey, system.getProperty("java.io.tmpdir")));
        if (system.containsKey(installedKey) || canExecuteIn(directory))
            return Optional.empty();
        return Optional.of(("Batches compressed with %s: %s is missing, not writable, or"
                + " mounted noexec. -Djava.io.tmpdir=DIR in TIDEMARK_OPTS names another directory")
                .formatted(effect, directory));
    }

    private static boolean canExecuteIn(Path directory) {
        try {
            Path probe = Files.createTempFile(directory, "tidemark", null);
            boolean isExecutable = probe.toFile().setExecutable(true) && Files.isExecutable(probe);
            Files.delete(probe);
            return isExecutable;
        } catch (IOException notWritable) {
            return false;
        }
    }
}
