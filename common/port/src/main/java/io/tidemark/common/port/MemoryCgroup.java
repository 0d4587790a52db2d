package io.tidemark.common.port;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The control group that accounts for this process's memory.
 *
 * @param directory has its files; it need not exist
 */
record MemoryCgroup(Path directory, boolean isOfVersion1) {
    private static final Pattern VERSION_1 = Pattern
            .compile("(?m)^\\d+:(?:[^:]*,)?memory(?:,[^:]*)?:/*(.*)$");
    private static final Pattern VERSION_2 = Pattern.compile("(?m)^0::/*(.*)$");

    static MemoryCgroup ofSelf(Path procfs, Path sysfs) throws IOException {
        Path list = procfs.resolve("self/cgroup");
        String groups = Files.exists(list) ? Files.readString(list, StandardCharsets.ISO_8859_1) : "";
        Matcher first = VERSION_1.matcher(groups);
        if (first.find())
            return new MemoryCgroup(find(sysfs.resolve("fs/cgroup/memory"), first.group(1)), true);
        Matcher second = VERSION_2.matcher(groups);
        return new MemoryCgroup(find(sysfs.resolve("fs/cgroup"), second.find() ? second.group(1) : ""),
                false);
    }

    /** A container has its own group at the mount point, although the list may have the path of the host. */
    private static Path find(Path mount, String group) {
        try {
            return Files.isDirectory(mount.resolve(group)) ? mount.resolve(group) : mount;
        } catch (InvalidPathException notInTheSystemsEncoding) {
            return mount;
        }
    }

    /** Returns the bytes of this group and those below it that are dirty or being written back, if Linux tells. */
    OptionalLong unwrittenBytes() {
        Map<String, Long> counters = ProcessFiles.numbers(directory.resolve("memory.stat"));
        String prefix = isOfVersion1 ? "total_" : "file_";
        Long dirty = counters.get(prefix + "dirty");
        Long writeback = counters.get(prefix + "writeback");
        return dirty == null || writeback == null ? OptionalLong.empty() : OptionalLong.of(dirty + writeback);
    }
}
