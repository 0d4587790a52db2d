package io.tidemark.testing.bench.scrape;

import io.tidemark.testing.bench.ProcessCost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** Tells how much processor time other processes of the machine have used than those that are measured. */
final class OtherLoad {
    private static final double TICKS_PER_S = 100;

    /** The columns of {@code /proc/stat} that are no work: idle, and waiting for disks. */
    private static final int IDLE = 3;
    private static final int WAITING = 4;

    /** The columns that count; the others are parts of these. */
    private static final int COLUMNS = 8;

    private final long[] ours;

    /** @param ours the ids of the measured processes */
    OtherLoad(long... ours) {
        this.ours = ours.clone();
    }

    /** Returns the processor time of all others since the start of the machine, in seconds. */
    double seconds() throws IOException {
        long[] ticks = Arrays.stream(Files.readAllLines(Path.of("/proc/stat")).getFirst().split(" +")).skip(1)
                .limit(COLUMNS).mapToLong(Long::parseLong).toArray();
        double busy = (Arrays.stream(ticks).sum() - ticks[IDLE] - ticks[WAITING]) / TICKS_PER_S;
        for (long pid : ours)
            busy -= ProcessCost.of(pid).cpuS();
        return busy;
    }
}
