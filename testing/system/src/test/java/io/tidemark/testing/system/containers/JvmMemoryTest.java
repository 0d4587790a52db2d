package io.tidemark.testing.system.containers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the launcher's choice of heap and collector on files that imitate {@code /proc} and {@code /sys}. */
class JvmMemoryTest {
    private static final Path SCRIPT = Path.of(System.getProperty("tidemark.root", "../.."),
            "deploy/app/src/main/dist/bin/jvm-memory.sh");
    private static final String NODE = "size_node \"$1\"";

    @TempDir
    Path root;

    @BeforeEach
    void aMachineOf64GibAnd32Cores() throws IOException {
        memory(65_536);
    }

    @ParameterizedTest
    @CsvSource({"256, 128, Serial, 64", "512, 256, Serial, 128", "1024, 256, Serial, 256",
        "2048, 512, G1, 256", "24576, 6144, G1, 1536", "1048576, 30720, G1, 4096"})
    void theHeapIsAQuarterOfTheMemoryWithinBounds(long mib, int heap, String collector, int direct)
            throws Exception {
        memory(mib);
        assertThat(flags(NODE, Map.of())).contains("-Xms16m", "-Xmx" + heap + "m",
                "-XX:+Use" + collector + "GC", "-XX:MaxDirectMemorySize=" + direct + "m");
    }

    @Test
    void theLowestLimitAboveASystemdUnitCounts() throws Exception {
        write("proc/self/cgroup", "0::/system.slice/tidemark.service");
        write("sys/fs/cgroup/system.slice/tidemark.service/memory.max", "max");
        write("sys/fs/cgroup/system.slice/tidemark.service/cpu.max", "350000 100000");
        write("sys/fs/cgroup/system.slice/memory.max", 8L << 30);
        write("sys/fs/cgroup/system.slice/cpu.max", "max 100000");
        assertThat(flags(NODE, Map.of())).contains("-Xmx2048m", "-XX:MaxNewSize=64m");

        write("sys/fs/cgroup/system.slice/tidemark.service/memory.max", 4L << 30);
        assertThat(flags(NODE, Map.of())).contains("-Xmx1024m");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.slice", "a.slice/tidemark.service"})
    void memoryHighIsALimitAlsoForAGivenPercentage(String cgroup) throws Exception {
        write("proc/self/cgroup", "0::/a.slice/tidemark.service");
        write("sys/fs/cgroup/" + cgroup + "/memory.high", 4L << 30);
        assertThat(flags(NODE, Map.of())).contains("-Xmx1024m");
        assertThat(flags(NODE, Map.of("TIDEMARK_OPTS", "-XX:MaxRAMPercentage=50")))
                .contains("-XX:MaxRAM=4096m");
    }

    @Test
    void aContainerOfCgroupVersion2HasItsLimitAtTheTop() throws Exception {
        write("proc/self/cgroup", "0::/");
        write("sys/fs/cgroup/memory.max", 512L << 20);
        assertThat(flags(NODE, Map.of())).contains("-Xmx256m", "-XX:+UseSerialGC");
    }

    @Test
    void aContainerOfCgroupVersion1DoesNotSeeThePathOfItsCgroup() throws Exception {
        write("proc/self/cgroup", "4:memory:/docker/a1\n3:cpuset:/\n2:cpu,cpuacct:/docker/a1\n0::/");
        write("sys/fs/cgroup/memory/memory.limit_in_bytes", 9_223_372_036_854_771_712L);
        write("sys/fs/cgroup/cpu/cpu.cfs_quota_us", -1);
        write("sys/fs/cgroup/cpu/cpu.cfs_period_us", 100_000);
        assertThat(flags(NODE, Map.of())).contains("-Xmx16384m", "-XX:MaxNewSize=512m",
                "-XX:ParallelGCThreads=16");

        write("sys/fs/cgroup/memory/memory.limit_in_bytes", 4L << 30);
        write("sys/fs/cgroup/cpu/cpu.cfs_quota_us", 50_000);
        assertThat(flags(NODE, Map.of())).contains("-Xmx1024m", "-XX:+UseG1GC", "-XX:MaxNewSize=32m");
    }

    @Test
    void marksOnlyAfterTheOldGenerationHasGrown() throws Exception {
        assertThat(flags(NODE, Map.of("TIDEMARK_OPTS", "-Xmx2g"))).contains("-XX:-G1UseAdaptiveIHOP",
                "-XX:InitiatingHeapOccupancyPercent=70");
    }

    @ParameterizedTest
    @CsvSource({"-Xmx200m, Serial, 4096", "-Xmx8G -Xmx262144k, Serial, 4096", "-XX:MaxHeapSize=8g, G1, 8192",
        "-XX:MaxRAMPercentage=50.0, G1, 32768"})
    void aGivenHeapWinsAndDecidesTheCollector(String given, String collector, int direct) throws Exception {
        assertThat(flags(NODE, Map.of("TIDEMARK_OPTS", given))).noneMatch(flag -> flag.startsWith("-Xmx"))
                .contains("-XX:+Use" + collector + "GC", "-XX:MaxDirectMemorySize=" + direct + "m");
    }

    @Test
    void theHeapIsNoSmallerThanAGivenInitialSize() throws Exception {
        assertThat(flags(NODE, Map.of("TIDEMARK_OPTS", "-Xms20g"))).contains("-Xmx20481m")
                .doesNotContain("-Xms16m");
    }

    @ParameterizedTest
    @ValueSource(strings = {"TIDEMARK_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
    void aGivenCollectorIsTheOnlyOne(String variable) throws Exception {
        Map<String, String> given = Map.of(variable, "-Da=b -XX:+UseZGC");
        assertThat(flags(NODE, given))
                .filteredOn(flag -> !flag.matches(".*(OutOfMemory|TrimNative|Inline).*"))
                .containsExactly("-Xmx16384m", "-Xms16m", "-XX:MaxDirectMemorySize=4096m");
        assertThat(flags("size_command 256", given)).containsExactly("-Xmx256m", "-Xms16m");
    }

    @Test
    void flagsInAFileAreGivenToo() throws Exception {
        write("flags", "# -Xmx1g\n-XX:+UseG1GC\n-XX:MaxGCPauseMillis=20\n-Xmn1g");
        assertThat(flags(NODE, Map.of("TIDEMARK_OPTS", "@" + root.resolve("flags"))))
                .contains("-Xmx16384m", "-XX:+ExplicitGCInvokesConcurrent")
                .noneMatch(flag -> flag.matches("-XX:(\\+Use.*GC|MaxGCPauseMillis.*|MaxNewSize.*)"));
    }

    @Test
    void aCommandThatLoadsANodesFilesMayUseTheHeapOfANode() throws Exception {
        String command = "size_file_command \"$1\" 1024";
        assertThat(flags(command, Map.of())).containsExactly("-Xmx16384m", "-Xms16m", "-XX:+UseSerialGC");
        memory(512);
        assertThat(flags(command, Map.of())).contains("-Xmx1024m");
    }

    @Test
    void aLargerInitialHeapOfACommandYieldsToAGivenLimit() throws Exception {
        String command = "size_command 256 96";
        assertThat(flags(command, Map.of())).contains("-Xmx256m", "-Xms96m");
        assertThat(flags(command, Map.of("TIDEMARK_OPTS", "-Xmx32m"))).containsExactly("-Xms16m",
                "-XX:+UseSerialGC");
    }

    @Test
    void mallocHasAnArenaForEachCoreThatTheNodeMayUse() throws Exception {
        String call = NODE + "; env";
        assertThat(flags(call, Map.of())).contains("MALLOC_ARENA_MAX=32");
        assertThat(flags(call, Map.of("MALLOC_ARENA_MAX", "5"))).contains("MALLOC_ARENA_MAX=5");

        write("proc/self/cgroup", "0::/");
        write("sys/fs/cgroup/memory.max", 512 << 20);
        write("sys/fs/cgroup/cpu.max", "200000 100000");
        assertThat(flags(call, Map.of())).contains("MALLOC_ARENA_MAX=2");
    }

    @Test
    void frequentCollectionsOfGarbageLeaveTheHeapSmall() throws Exception {
        write("Garbage.java", """
                void main() {
                    byte[][] recent = new byte[1000][];
                    for (int i = 0; i < 3_000_000; i++)
                        recent[i % recent.length] = new byte[1000];
                    IO.println(Runtime.getRuntime().totalMemory() >> 20);
                }""");
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(flags(NODE, Map.of("TIDEMARK_OPTS", "-XX:ActiveProcessorCount=2")));
        command.add(root.resolve("Garbage.java").toString());

        int heapMib = Integer.parseInt(run(new ProcessBuilder(command), Map.of()).getLast());

        assertThat(heapMib).isLessThan(512);
    }

    private void memory(long mib) throws IOException {
        write("proc/meminfo", "MemTotal:       " + (mib << 10) + " kB\nMemFree:        1 kB");
    }

    private void write(String name, Object content) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, content + "\n");
    }

    private List<String> flags(String call, Map<String, String> variables) throws Exception {
        return run(new ProcessBuilder("bash", "-euc",
                "nproc() { echo 32; }; source \"$0\"; " + call + "; printf '%s\\n' \"${memory_flags[@]}\"",
                SCRIPT.toString(), root.toString()), variables);
    }

    private static List<String> run(ProcessBuilder builder, Map<String, String> variables) throws Exception {
        builder.environment().keySet().removeIf(name -> !name.equals("PATH"));
        builder.environment().putAll(variables);
        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output.lines().toList();
    }
}
