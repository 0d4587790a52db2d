package io.tidemark.common.port;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Tells the mounts of a volume apart. Linux creates a directory in sysfs when it loads a file system, and gives each new
 * directory another inode number. The ids in {@code mountinfo} will not do: they are reused, and differ in each container.
 */
final class MountIds {
    /** The file systems that name their directory after the block device. */
    private static final List<String> FILE_SYSTEMS = List.of("ext4", "xfs");

    private MountIds() {}

    /** As {@link Disk#mountId}. */
    static String of(Path sysfs, Path path) {
        try {
            String number = deviceNumber((long) Files.getAttribute(path, "unix:dev"));
            Path device = Files.readSymbolicLink(sysfs.resolve("dev/block", number)).getFileName();
            for (String type : FILE_SYSTEMS) {
                Path loaded = sysfs.resolve("fs", type).resolve(device);
                if (Files.exists(loaded))
                    return Files.getAttribute(loaded, "unix:ino").toString();
            }
            return "";
        } catch (IOException | UnsupportedOperationException noBlockDevice) {
            return "";
        }
    }

    /** Formats a {@code dev_t} as {@code MAJOR:MINOR}. */
    static String deviceNumber(long device) {
        return ((device >> 8) & 0xfff) + ":" + ((device & 0xff) | ((device >> 12) & 0xfff00));
    }
}
