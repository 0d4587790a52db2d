package io.tidemark.deploy.node;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.system.IoReason;
import io.tidemark.deploy.storage.KafkaStorage;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node from starting without its volume. An empty mount point looks like a new directory, so a single node would
 * form a new cluster there, whose records the volume hides once it is back. The evidence cannot be on that volume, so a
 * small file in the account's state directory has the mount point of each data directory.
 *
 * @param folder where those files are
 * @param mountPointOf returns the mount point of the file system that a path is on, or would be created on
 */
record KnownVolumes(Path folder, Function<Path, Path> mountPointOf) {
    /** Under systemd, the folder may be a log directory too. */
    private static final String PREFIX = ".tidemark_volume_";
    private static final String DIRECTORY = "directory";
    private static final String MOUNT_POINT = "mount.point";

    private static final Logger LOG = LoggerFactory.getLogger(KnownVolumes.class);

    private record Volume(Path directory, Path mountPoint) {}

    static KnownVolumes ofProcess() {
        Map<String, String> variables = System.getenv();
        String ofUser = variables.getOrDefault("XDG_STATE_HOME",
                System.getProperty("user.home") + "/.local/state");
        return new KnownVolumes(Path.of(variables.getOrDefault("STATE_DIRECTORY", ofUser + "/tidemark")),
                KnownVolumes::findMountPoint);
    }

    /**
     * Refuses a node without any data whose volume is not mounted, and otherwise records the present volumes. If only some
     * directories are empty, the others show what is missing.
     */
    void check(List<Path> directories) throws CommandException {
        boolean isEmpty = directories.stream().noneMatch(KafkaStorage::hasData);
        try {
            for (Path each : directories) {
                if (isEmpty)
                    requireMounted(each);
            }
            forgetDeleted();
            for (Path each : directories) {
                if (isEmpty || KafkaStorage.hasData(each))
                    record(each);
            }
        } catch (IOException e) {
            LOG.warn("Failed to record the node's volumes in {}, so it would start empty without them: {}."
                    + " XDG_STATE_HOME names another directory", folder, IoReason.of(e));
        }
    }

    private void requireMounted(Path directory) throws IOException, CommandException {
        Path file = fileOf(directory);
        if (!Files.exists(file))
            return;
        Path mountPoint = read(file).mountPoint;
        if (!isMounted(mountPoint))
            throw new CommandException(
                    ("%s is empty, and its volume is not mounted at %s. Mount it. To start without"
                            + " the data on that volume, delete %s").formatted(directory, mountPoint, file));
    }

    private void record(Path directory) throws IOException {
        Path file = fileOf(directory);
        Volume volume = new Volume(directory, mountPointOf.apply(directory));
        if (volume.mountPoint.getParent() == null || volume.mountPoint.equals(mountPointOf.apply(folder)))
            Files.deleteIfExists(file);
        else if (!Files.exists(file) || !read(file).equals(volume))
            write(file, volume);
    }

    /** Bounds the files, since tests start nodes in ever new directories. */
    private void forgetDeleted() throws IOException {
        if (!Files.isDirectory(folder))
            return;
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, PREFIX + "*")) {
            for (Path each : files) {
                Volume volume = read(each);
                if (isMounted(volume.mountPoint) && Files.notExists(volume.directory))
                    Files.deleteIfExists(each);
            }
        }
    }

    private boolean isMounted(Path mountPoint) {
        return mountPointOf.apply(mountPoint).equals(mountPoint);
    }

    private Path fileOf(Path directory) {
        return folder.resolve(
                PREFIX + UUID.nameUUIDFromBytes(directory.toString().getBytes(StandardCharsets.UTF_8)));
    }

    /** An empty file, as a crash can leave it, stands for the root directory, which is always mounted. */
    private static Volume read(Path file) throws IOException {
        Properties values = new Properties();
        try (Reader reader = Files.newBufferedReader(file)) {
            values.load(reader);
        }
        return new Volume(Path.of(values.getProperty(DIRECTORY, "/")),
                Path.of(values.getProperty(MOUNT_POINT, "/")));
    }

    private void write(Path file, Volume volume) throws IOException {
        Properties values = new Properties();
        values.setProperty(DIRECTORY, volume.directory.toString());
        values.setProperty(MOUNT_POINT, volume.mountPoint.toString());
        Files.createDirectories(folder);
        try (Writer writer = Files.newBufferedWriter(file)) {
            values.store(writer, null);
        }
    }

    /** Returns the topmost directory on the device of a path, or the root if the path cannot be examined. */
    static Path findMountPoint(Path path) {
        Path at = path.toAbsolutePath();
        while (at.getParent() != null && !Files.exists(at))
            at = at.getParent();
        try {
            at = at.toRealPath();
            Object device = Files.getAttribute(at, "unix:dev");
            while (at.getParent() != null && Files.getAttribute(at.getParent(), "unix:dev").equals(device))
                at = at.getParent();
            return at;
        } catch (IOException failed) {
            return Path.of("/");
        }
    }
}
