package io.tidemark.common.system;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Tells the mounts of a volume apart. Linux creates a directory in sysfs when it loads a file system, and gives each new
 * directory a higher inode number. The ids in {@code mountinfo} will not do: they are reused, and differ in each container.
 */
final class MountIds {
    /** The file systems that name their directory after the block device. */
    private static final List<String> FILE_SYSTEMS = List.of("ext4", "xfs");

    private MountIds() {}

    /** As {@link Disk#mountId}, for a file system of the given type. */
    static String of(Path sysfs, String type, Path path) throws IOException {
        return switch (type) {
            case "btrfs" -> ofLatest(sysfs.resolve("fs/btrfs"));
            // Memory and a container's own layer are not volumes that an operator repairs and mounts again.
            case "tmpfs", "overlay" -> type;
            default -> ofDevice(sysfs, path);
        };
    }

    private static String ofDevice(Path sysfs, Path path) throws IOException {
        String number = deviceNumber((long) Files.getAttribute(path, "unix:dev"));
        Path device = sysfs.resolve("dev/block", number);
        if (!Files.isSymbolicLink(device))
            return "";
        for (String driver : FILE_SYSTEMS) {
            Path loaded = sysfs.resolve("fs", driver).resolve(Files.readSymbolicLink(device).getFileName());
            if (Files.exists(loaded))
                return Long.toString(inode(loaded));
        }
        return "";
    }

    /** The files of Btrfs do not name their device, so a mount of any of its volumes counts for all. */
    private static String ofLatest(Path driver) throws IOException {
        long latest = 0;
        try (DirectoryStream<Path> volumes = Files.newDirectoryStream(driver)) {
            for (Path each : volumes) latest = Math.max(latest, inode(each));
        }
        return latest == 0 ? "" : Long.toString(latest);
    }

    private static long inode(Path path) throws IOException {
        return (long) Files.getAttribute(path, "unix:ino");
    }

    /** Formats a {@code dev_t} as {@code MAJOR:MINOR}. */
    static String deviceNumber(long device) {
        return ((device >> 8) & 0xfff) + ":" + ((device & 0xff) | ((device >> 12) & 0xfff00));
    }
}
