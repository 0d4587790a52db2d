package io.tidemark.testing.bench;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/**
 * Measures elapsed time and the processor time of the whole process, including the collector and the compilers. Starts
 * when it is constructed.
 */
public final class Stopwatch {
    private static final OperatingSystemMXBean SYSTEM = (OperatingSystemMXBean) ManagementFactory
            .getOperatingSystemMXBean();

    private long startedNanos;
    private long startedCpuNanos;
    private double wallS;
    private double cpuS;

    public Stopwatch() {
        start();
    }

    void start() {
        startedNanos = System.nanoTime();
        startedCpuNanos = SYSTEM.getProcessCpuTime();
    }

    public Stopwatch stop() {
        wallS = (System.nanoTime() - startedNanos) / 1e9;
        cpuS = (SYSTEM.getProcessCpuTime() - startedCpuNanos) / 1e9;
        return this;
    }

    /** Elapsed seconds; valid once stopped. */
    public double wallS() {
        return wallS;
    }

    /** Processor time in seconds; valid once stopped. */
    public double cpuS() {
        return cpuS;
    }
}
