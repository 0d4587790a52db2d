package io.tidemark.common.system;

import io.tidemark.common.port.DirtyLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Reads the {@link DirtyLimits} from procfs and sysfs. Linux begins to pause writers halfway between its background
 * threshold and its dirty threshold, and applies the same ratio to the memory of a cgroup of version 2. In one of
 * version 1, writers continue until its memory is full.
 */
final class LinuxDirtyLimits {
    private static final List<String> COUNTERS = List.of("nr_dirty_threshold",
            "nr_dirty_background_threshold",
            "nr_dirty", "nr_writeback", "nr_free_pages", "nr_active_file", "nr_inactive_file");

    /** The part of a version 1 cgroup's free memory that may be dirty. The rest is for reads, and for the process to grow. */
    private static final double RATIO_OF_VERSION_1 = 2.0 / 3;

    private final Path procfs;
    private final Path sysfs;
    private final long pageBytes;

    LinuxDirtyLimits(Path procfs, Path sysfs, long pageBytes) {
        this.procfs = procfs;
        this.sysfs = sysfs;
        this.pageBytes = pageBytes;
    }

    /** @param memoryBytes the memory of the machine, or the limit of this process's container */
    DirtyLimits read(Path directory, long memoryBytes) throws IOException {
        Map<String, Long> pages = ProcessFiles.numbers(procfs.resolve("vmstat"));
        Long anonymousKib = ProcessFiles.numbers(procfs.resolve("self/status")).get("RssAnon");
        if (anonymousKib == null || !pages.keySet().containsAll(COUNTERS))
            return DirtyLimits.UNKNOWN;
        long threshold = bytes(pages, "nr_dirty_threshold");
        double pausedFrom = (threshold + bytes(pages, "nr_dirty_background_threshold")) / 2.0;
        long dirtyable = bytes(pages, "nr_free_pages", "nr_active_file", "nr_inactive_file");
        if (threshold == 0 || dirtyable == 0)
            return DirtyLimits.UNKNOWN;
        MemoryCgroup cgroup = MemoryCgroup.ofSelf(procfs, sysfs);
        double ratio = cgroup.isOfVersion1() ? RATIO_OF_VERSION_1 : pausedFrom / dirtyable;
        long unwritten = bytes(pages, "nr_dirty", "nr_writeback");
        return new DirtyLimits((long) pausedFrom - unwritten,
                (long) (ratio * (Math.min(memoryBytes, cgroup.availableBytes()) - (anonymousKib << 10))),
                (long) (pausedFrom / threshold * thresholdOfDevice(directory, threshold)),
                Math.min(unwritten, cgroup.unwrittenBytes().orElse(unwritten)));
    }

    private long bytes(Map<String, Long> pages, String... counters) {
        long sum = 0;
        for (String each : counters)
            sum += pages.getOrDefault(each, 0L);
        return sum * pageBytes;
    }

    /** Only a strict limit of a device applies below the machine's threshold. A partition has that of its disk. */
    private long thresholdOfDevice(Path directory, long machineThreshold) throws IOException {
        String number = MountIds.deviceNumber((long) Files.getAttribute(directory, "unix:dev"));
        for (Path device : List.of(sysfs.resolve("class/bdi", number),
                sysfs.resolve("dev/block", number, "../bdi"))) {
            Path isStrict = device.resolve("strict_limit");
            if (Files.exists(isStrict) && Files.readString(isStrict).strip().equals("1"))
                return Long.parseLong(Files.readString(device.resolve("max_bytes")).strip());
        }
        return machineThreshold;
    }
}
