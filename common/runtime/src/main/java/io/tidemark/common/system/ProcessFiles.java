package io.tidemark.common.system;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads what Linux says of this process in files below {@code /proc/self}. Safe on any thread that may block. */
public final class ProcessFiles {
    private static final Path SELF = Path.of("/proc/self");
    private static final Pattern MAX_OPEN_FILES = Pattern.compile("Max open files +(\\d{1,18}) ");

    private ProcessFiles() {}

    /** Returns how many files the process may have open; empty if that is unlimited or unknown. */
    public static OptionalLong maxOpenFiles() {
        return maxOpenFiles(SELF.resolve("limits"));
    }

    static OptionalLong maxOpenFiles(Path limits) {
        try {
            Matcher limit = MAX_OPEN_FILES
                    .matcher(Files.readString(limits, StandardCharsets.ISO_8859_1));
            return limit.find() ? OptionalLong.of(Long.parseLong(limit.group(1))) : OptionalLong.empty();
        } catch (IOException e) {
            return maxOpenFilesWithoutProc();
        }
    }

    /** Asks the JVM, which takes longer since it loads the management classes. */
    private static OptionalLong maxOpenFilesWithoutProc() {
        long limit = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                ? system.getMaxFileDescriptorCount() : -1;
        return limit > 0 && limit <= Integer.MAX_VALUE ? OptionalLong.of(limit) : OptionalLong.empty();
    }

    /** Returns the memory of the machine, or the lowest limit of this process's cgroups; 0 if that is unknown. */
    public static long memoryBytes() {
        try {
            return Math.min(memoryBytesOfJvm(),
                    MemoryCgroup.ofSelf(OsDisk.PROCFS, OsDisk.SYSFS).limitBytes());
        } catch (IOException unreadable) {
            return memoryBytesOfJvm();
        }
    }

    /** The JVM's figure leaves out {@code memory.high}, and the limits of a cgroup's ancestors. */
    static long memoryBytesOfJvm() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
                ? system.getTotalMemorySize() : 0;
    }

    /**
     * Returns the numbers in a file of lines such as {@code read_bytes: 4096}; none where the system has no such file.
     *
     * @param name such as {@code io}
     */
    public static Map<String, Long> numbers(String name) {
        return numbers(SELF.resolve(name));
    }

    static Map<String, Long> numbers(Path file) {
        try {
            return Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream()
                    .map(line -> line.split("[:\\s]+"))
                    .filter(parts -> parts.length > 1 && parts[1].matches("\\d{1,18}"))
                    .collect(Collectors.toMap(parts -> parts[0], parts -> Long.valueOf(parts[1]),
                            (a, _) -> a));
        } catch (IOException e) {
            return Map.of();
        }
    }
}
