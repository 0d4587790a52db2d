package io.tidemark.testing.bench;

import io.tidemark.testing.bench.backup.BackedUpWritersPart;
import io.tidemark.testing.bench.backup.PointRequestsPart;
import io.tidemark.testing.bench.backup.RestoreSpeedPart;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures what restore points cost writers, their requests, and the speed and memory of a restore. It needs SeaweedFS.
 * The arguments select parts by name, and {@code --dir DIR} sets the directory.
 */
public final class BackupBench {
    private static final List<String> FLAGS = List.of("-Xmx512m", "-XX:TieredStopAtLevel=4");

    private static final Targets TARGETS = new Targets(List.of(Targets.atLeast("writers_mb_per_s_ratio", 0.9),
            Targets.atLeast("writers_directory_mb_per_s_ratio", 0.9), Targets.atMost("off_threads", 0),
            Targets.atMost("requests_by_partitions_ratio", 1.5),
            Targets.atLeast("restore_to_download_ratio", 0.5),
            Targets.atMost("restore_live_heap_ratio", 1.2)));

    private BackupBench() {}

    public static void main(String[] arguments) throws Exception {
        Map<String, Part> parts = new LinkedHashMap<>();
        parts.put("writers", new BackedUpWritersPart());
        parts.put("requests", new PointRequestsPart());
        parts.put("restore", new RestoreSpeedPart());
        new BenchmarkRunner("backup", BackupBench.class, FLAGS, parts, TARGETS).run(arguments);
    }
}
