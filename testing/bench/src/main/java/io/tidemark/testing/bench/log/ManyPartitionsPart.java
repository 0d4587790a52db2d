package io.tidemark.testing.bench.log;

import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.testing.bench.ChildJvm;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.bench.host.SystemSync;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Measures ten thousand idle partitions with a few records each, half of them of an idempotent producer: how long a
 * node takes to open them after a clean shutdown, in a new JVM and with the files in the page cache, and how much
 * memory and how many descriptors they take while idle.
 */
public final class ManyPartitionsPart implements Part {
    static final int PARTITIONS = 10_000;
    private static final int BATCH_BYTES = 1024;
    private static final int VALUE_BYTES = 100;
    private static final int BATCHES = 3;
    private static final int OPENINGS = 3;

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        fill(directory);
        SystemSync.sync(directory);
        double[] seconds = new double[OPENINGS];
        double[] cpuSeconds = new double[OPENINGS];
        for (int i = 0; i < OPENINGS; i++) {
            Figures opening = new Figures();
            opening.putLines(ChildJvm.run(OpeningMain.class, "time", directory.toString()));
            seconds[i] = opening.number("seconds");
            cpuSeconds[i] = opening.number("cpu_seconds");
        }
        figures.put("open_10000_s", Figures.median(seconds));
        figures.put("open_10000_cpu_s", Figures.median(cpuSeconds));
        figures.putLines(ChildJvm.run(OpeningMain.class, "heap", directory.toString()));
    }

    private static void fill(Path directory) throws IOException {
        TemporaryStore store = new TemporaryStore(new UnsyncedDisk(), directory, LogConfig.DEFAULT);
        PreparedBatches idempotent = new PreparedBatches(BATCHES, BATCH_BYTES, VALUE_BYTES, 7);
        PreparedBatches plain = new PreparedBatches(BATCHES, BATCH_BYTES, VALUE_BYTES, -1);
        for (int i = 0; i < PARTITIONS; i++) {
            PartitionLog log = store.create(i);
            LogFilling.append(log, i % 2 == 0 ? idempotent : plain, BATCHES);
            log.advanceHighWatermark(log.logEndOffset());
        }
        store.store().closeCleanly(1);
    }
}
