package io.tidemark.common.system;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The control group that accounts for this process's memory.
 *
 * @param mount the directory of the highest group that this process sees
 * @param directory has its files; it need not exist
 */
record MemoryCgroup(Path mount, Path directory, boolean isOfVersion1) {
    private static final Pattern VERSION_1 = Pattern
            .compile("(?m)^\\d+:(?:[^:]*,)?memory(?:,[^:]*)?:/*(.*)$");
    private static final Pattern VERSION_2 = Pattern.compile("(?m)^0::/*(.*)$");
    private static final String USAGE = "memory.current";

    static MemoryCgroup ofSelf(Path procfs, Path sysfs) throws IOException {
        Path list = procfs.resolve("self/cgroup");
        String groups = Files.exists(list) ? Files.readString(list, StandardCharsets.ISO_8859_1) : "";
        Matcher first = VERSION_1.matcher(groups);
        if (first.find())
            return of(sysfs.resolve("fs/cgroup/memory"), first.group(1), true);
        Matcher second = VERSION_2.matcher(groups);
        return of(sysfs.resolve("fs/cgroup"), second.find() ? second.group(1) : "", false);
    }

    private static MemoryCgroup of(Path mount, String group, boolean isOfVersion1) {
        return new MemoryCgroup(mount, find(mount, group), isOfVersion1);
    }

    /** A container has its own group at the mount point, although the list may have the path of the host. */
    private static Path find(Path mount, String group) {
        try {
            return Files.isDirectory(mount.resolve(group)) ? mount.resolve(group) : mount;
        } catch (InvalidPathException notInTheSystemsEncoding) {
            return mount;
        }
    }

    /** Returns the lowest limit of this group and its ancestors, or {@link Long#MAX_VALUE}. */
    long limitBytes() {
        return lowest(this::limitOf);
    }

    /** As {@link #limitBytes}, less what other groups use of each limit. Only version 2 counts that against writers. */
    long availableBytes() {
        OptionalLong own = number(directory, USAGE);
        if (own.isEmpty())
            return limitBytes();
        return lowest(
                group -> limitOf(group) - Math.max(0, number(group, USAGE).orElse(0) - own.getAsLong()));
    }

    private long lowest(ToLongFunction<Path> bytesOfGroup) {
        long lowest = Long.MAX_VALUE;
        for (Path group = directory; group != null && group.startsWith(mount); group = group.getParent())
            lowest = Math.min(lowest, bytesOfGroup.applyAsLong(group));
        return lowest;
    }

    private long limitOf(Path group) {
        return (isOfVersion1 ? Stream.of("memory.limit_in_bytes") : Stream.of("memory.max", "memory.high"))
                .flatMapToLong(name -> number(group, name).stream()).min().orElse(Long.MAX_VALUE);
    }

    private static OptionalLong number(Path group, String name) {
        try {
            return OptionalLong.of(Long.parseLong(Files.readString(group.resolve(name)).strip()));
        } catch (IOException | NumberFormatException missingOrUnlimited) {
            return OptionalLong.empty();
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
