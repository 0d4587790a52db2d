package io.tidemark.deploy.node;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.system.IoReason;
import io.tidemark.deploy.storage.KafkaStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node from starting without its volume. An empty mount point looks like a new directory, so a single node would
 * form a new cluster there, whose records the volume hides once it is back. The evidence cannot be on that volume, so a
 * small file in the {@link StateFolder} has the mount point of each data directory.
 *
 * @param mountPointOf returns the mount point of the file system that a path is on, or would be created on
 */
record KnownVolumes(StateFolder folder, Function<Path, Path> mountPointOf) {
    private static final String KIND = "volume";
    private static final String DIRECTORY = "directory";
    private static final String MOUNT_POINT = "mount.point";

    private static final Logger LOG = LoggerFactory.getLogger(KnownVolumes.class);

    private record Volume(Path directory, Path mountPoint) {
        /** A missing or empty file stands for the root directory, which is always mounted. */
        static Volume of(Properties values) {
            return new Volume(Path.of(values.getProperty(DIRECTORY, "/")),
                    Path.of(values.getProperty(MOUNT_POINT, "/")));
        }
    }

    static KnownVolumes ofProcess() {
        return new KnownVolumes(StateFolder.ofProcess(), KnownVolumes::findMountPoint);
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
            folder.forget(KIND, each -> isDeleted(Volume.of(each)));
            for (Path each : directories) {
                if (isEmpty || KafkaStorage.hasData(each))
                    record(each);
            }
        } catch (IOException e) {
            LOG.warn("Failed to record the node's volumes in {}, so it would start empty without them: {}."
                    + " XDG_STATE_HOME names another directory", folder.path(), IoReason.of(e));
        }
    }

    private void requireMounted(Path directory) throws IOException, CommandException {
        Path file = fileOf(directory);
        if (!Files.exists(file))
            return;
        Path mountPoint = Volume.of(StateFolder.read(file)).mountPoint;
        if (!isMounted(mountPoint))
            throw new CommandException(
                    ("%s is empty, and its volume is not mounted at %s. Mount it. To start without"
                            + " the data on that volume, delete %s").formatted(directory, mountPoint, file));
    }

    private void record(Path directory) throws IOException {
        Path file = fileOf(directory);
        Volume volume = new Volume(directory, mountPointOf.apply(directory));
        if (volume.mountPoint.getParent() == null
                || volume.mountPoint.equals(mountPointOf.apply(folder.path())))
            Files.deleteIfExists(file);
        else if (!Volume.of(StateFolder.read(file)).equals(volume))
            folder.write(file,
                    Map.of(DIRECTORY, directory.toString(), MOUNT_POINT, volume.mountPoint.toString()));
    }

    private boolean isDeleted(Volume volume) {
        return isMounted(volume.mountPoint) && Files.notExists(volume.directory);
    }

    private boolean isMounted(Path mountPoint) {
        return mountPointOf.apply(mountPoint).equals(mountPoint);
    }

    private Path fileOf(Path directory) {
        return folder.fileOf(KIND, directory.toString());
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
