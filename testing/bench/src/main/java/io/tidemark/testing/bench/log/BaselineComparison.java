package io.tidemark.testing.bench.log;

import com.sun.management.ThreadMXBean;
import io.tidemark.testing.bench.Figures;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares the product with a baseline that does the same work with baseline system calls. They alternate in short
 * turns, so that other load on the machine affects both. Each pair of turns yields a ratio, and the result is the
 * median of the ratios.
 */
final class BaselineComparison {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final double BYTES_PER_MB = 1e6;
    private static final double NANOS_PER_S = 1e9;

    /** One of the two compared implementations. */
    public interface Workload {
        /** Prepares the next {@link #run}; not measured. */
        default void prepare() throws IOException {}

        /**
         * Does one piece of the work.
         *
         * @return the number of bytes that it processed
         */
        long run() throws IOException;

        /** Discards the state of the previous round; not measured. */
        default void reset() throws IOException {}
    }

    private record Turn(long bytes, long nanos, long cpuNanos, long allocated) {
        double mbPerS() {
            return bytes / BYTES_PER_MB / (nanos / NANOS_PER_S);
        }

        double bytesPerCpuNano() {
            return (double) bytes / cpuNanos;
        }
    }

    private final Workload product;
    private final Workload baseline;
    private final int piecesPerTurn;
    private final int turnsPerRound;
    private final List<Turn> productTurns = new ArrayList<>();
    private final List<Turn> baselineTurns = new ArrayList<>();

    public BaselineComparison(Workload product, Workload baseline, int piecesPerTurn, int turnsPerRound) {
        this.product = product;
        this.baseline = baseline;
        this.piecesPerTurn = piecesPerTurn;
        this.turnsPerRound = turnsPerRound;
    }

    /**
     * Runs a warm-up round and then {@code rounds} measured rounds; the side that starts alternates from turn to turn.
     */
    public BaselineComparison run(int rounds) throws IOException {
        for (int round = 0; round <= rounds; round++) {
            if (round == 1)
                clearTurns();
            baseline.reset();
            product.reset();
            for (int turn = 0; turn < turnsPerRound; turn++) {
                boolean productFirst = turn % 2 == 0;
                if (productFirst)
                    productTurns.add(turn(product));
                baselineTurns.add(turn(baseline));
                if (!productFirst)
                    productTurns.add(turn(product));
            }
        }
        return this;
    }

    private void clearTurns() {
        productTurns.clear();
        baselineTurns.clear();
    }

    private Turn turn(Workload workload) throws IOException {
        long bytes = 0;
        long nanos = 0;
        long cpuNanos = 0;
        long allocated = 0;
        for (int i = 0; i < piecesPerTurn; i++) {
            workload.prepare();
            long allocatedBefore = THREADS.getCurrentThreadAllocatedBytes();
            long cpuBefore = THREADS.getCurrentThreadCpuTime();
            long before = System.nanoTime();
            bytes += workload.run();
            nanos += System.nanoTime() - before;
            cpuNanos += THREADS.getCurrentThreadCpuTime() - cpuBefore;
            allocated += THREADS.getCurrentThreadAllocatedBytes() - allocatedBefore;
        }
        return new Turn(bytes, nanos, cpuNanos, allocated);
    }

    /** Returns the product's throughput divided by the baseline's; above 1 if the product is faster. */
    double ratio() {
        double[] ratios = new double[productTurns.size()];
        for (int i = 0; i < ratios.length; i++)
            ratios[i] = productTurns.get(i).mbPerS() / baselineTurns.get(i).mbPerS();
        return Figures.median(ratios);
    }

    /** As {@link #ratio}, by the thread's CPU time instead of elapsed time. */
    double cpuRatio() {
        double[] ratios = new double[productTurns.size()];
        for (int i = 0; i < ratios.length; i++)
            ratios[i] = productTurns.get(i).bytesPerCpuNano() / baselineTurns.get(i).bytesPerCpuNano();
        return Figures.median(ratios);
    }

    /** Returns the bytes that the product allocated on the heap per {@code bytes} processed. */
    public double allocatedPer(long bytes) {
        long allocated = productTurns.stream().mapToLong(Turn::allocated).sum();
        long processed = productTurns.stream().mapToLong(Turn::bytes).sum();
        return (double) allocated * bytes / processed;
    }

    /** Reports the ratio as {@code name_ratio}, and the figures that it is computed from. */
    public void report(String name, Figures figures) {
        figures.put(name + "_ratio", ratio());
        figures.put(name + "_cpu_ratio", cpuRatio());
        figures.put(name + "_mb_per_s", medianSpeed(productTurns));
        figures.put(name + "_bare_mb_per_s", medianSpeed(baselineTurns));
        figures.put(name + "_cpu_s_per_gb", cpuPerGb(productTurns));
        figures.put(name + "_bare_cpu_s_per_gb", cpuPerGb(baselineTurns));
        figures.put(name + "_turns", productTurns.size());
    }

    private static double medianSpeed(List<Turn> turns) {
        return Figures.median(turns.stream().mapToDouble(Turn::mbPerS).toArray());
    }

    private static double cpuPerGb(List<Turn> turns) {
        return 1 / Figures.median(turns.stream().mapToDouble(Turn::bytesPerCpuNano).toArray());
    }
}
