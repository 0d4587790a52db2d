package io.tidemark.common.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.port.DirtyLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(OS.LINUX)
class LinuxDirtyLimitsTest {
    private static final long PAGE = 4_096;
    private static final String VMSTAT = """
            nr_free_pages 5000
            nr_inactive_file 2000
            nr_active_file 1000
            nr_dirty 300
            nr_writeback 100
            nr_dirty_threshold 1600
            nr_dirty_background_threshold 800
            """;

    private final Path root;
    private final String device;

    LinuxDirtyLimitsTest(@TempDir Path root) throws IOException {
        this.root = root;
        device = MountIds.deviceNumber((long) Files.getAttribute(root, "unix:dev"));
        write("proc/vmstat", VMSTAT);
        write("proc/self/status", "Name:\tjava\nRssAnon:\t    4000 kB\n");
    }

    private void write(String name, String text) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        Files.writeString(file, text);
    }

    private DirtyLimits read() throws IOException {
        return new LinuxDirtyLimits(root.resolve("proc"), root.resolve("sys"), PAGE).read(root, 3_000 * PAGE);
    }

    @Test
    void containerGetsTheMachinesRatioOfItsMemoryThatTheProcessLeavesFree() throws IOException {
        assertThat(read()).isEqualTo(new DirtyLimits(800 * PAGE, 300 * PAGE, 1_200 * PAGE, 400 * PAGE));
    }

    @ParameterizedTest
    @CsvSource({"0::/memory:job, 300", "4:cpu:/job, 300", "4:memory:/job, 1333",
        "'4:blkio,memory:/job', 1333"})
    void containerOfCgroupVersion1GetsMostOfItsFreeMemory(String cgroup, long pages) throws IOException {
        write("proc/self/cgroup", "9:name=systemd:/\n" + cgroup + "\n");
        assertThat(read().processBytes() / PAGE).isEqualTo(pages);
    }

    @ParameterizedTest
    @CsvSource({"0::/job, job, file_", "0::/, '', file_", "4:memory:/job, memory/job, total_",
        "4:memory:/docker/id, memory, total_"})
    void unwrittenBytesAreThoseOfTheCgroupIfItTellsThem(String cgroup, String directory, String prefix)
            throws IOException {
        write("proc/self/cgroup", cgroup + "\n");
        assertThat(read().unwrittenBytes()).isEqualTo(400 * PAGE);
        write("sys/fs/cgroup/" + directory + "/memory.stat",
                prefix + "dirty 4096\n" + prefix + "writeback 8192\n");
        assertThat(read().unwrittenBytes()).isEqualTo(3 * PAGE);
    }

    @ParameterizedTest
    @CsvSource({"0, 1200", "1, 75"})
    void onlyAStrictLimitOfTheDeviceCounts(int isStrict, long pages) throws IOException {
        write("sys/class/bdi/" + device + "/strict_limit", isStrict + "\n");
        write("sys/class/bdi/" + device + "/max_bytes", 100 * PAGE + "\n");
        assertThat(read().deviceBytes()).isEqualTo(pages * PAGE);
    }

    @Test
    void partitionHasTheLimitOfItsDisk() throws IOException {
        write("sys/sda/bdi/strict_limit", "1\n");
        write("sys/sda/bdi/max_bytes", 100 * PAGE + "\n");
        Files.createSymbolicLink(Files.createDirectories(root.resolve("sys/dev/block")).resolve(device),
                Files.createDirectory(root.resolve("sys/sda/sda1")));
        assertThat(read().deviceBytes()).isEqualTo(75 * PAGE);
    }

    @Test
    void missingOrEmulatedCountersAllowNothing() throws IOException {
        write("proc/vmstat", VMSTAT.replace("nr_dirty 300\n", ""));
        assertThat(read()).isEqualTo(DirtyLimits.UNKNOWN);
        write("proc/vmstat", VMSTAT.replaceAll("\\d+", "0"));
        assertThat(read()).isEqualTo(DirtyLimits.UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource({"slice/job/memory.high", "slice/memory.high", "slice/memory.max", "memory.max"})
    void theLowestLimitOfTheCgroupAndItsAncestorsCounts(String lowest) throws IOException {
        write("proc/self/cgroup", "0::/slice/job\n");
        write("sys/fs/cgroup/slice/job/memory.max", 2_500 * PAGE + "\n");
        write("sys/fs/cgroup/slice/job/memory.high", "max\n");
        write("sys/fs/cgroup/" + lowest, 2_000 * PAGE + "\n");
        assertThat(read().processBytes()).isEqualTo(150 * PAGE);
        assertThat(MemoryCgroup.ofSelf(root.resolve("proc"), root.resolve("sys")).limitBytes())
                .isEqualTo(2_000 * PAGE);
    }

    @Test
    void whatOtherCgroupsUseOfASharedLimitIsNotAvailable() throws IOException {
        write("proc/self/cgroup", "0::/slice/job\n");
        write("sys/fs/cgroup/slice/memory.max", 2_500 * PAGE + "\n");
        write("sys/fs/cgroup/slice/memory.current", 1_700 * PAGE + "\n");
        write("sys/fs/cgroup/slice/job/memory.current", 1_200 * PAGE + "\n");
        assertThat(read().processBytes()).isEqualTo(150 * PAGE);
    }
}
