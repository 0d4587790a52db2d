package io.tidemark.testing.fuzz;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;

/** Limits the CPU time and the allocation of each input. Neither depends on other load on the machine. */
record BoundedTarget(FuzzTarget target) {
    /** Instrumented code is more than ten times slower than the product. */
    private static final Duration MAX_CPU_TIME = Duration.ofSeconds(5);
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private record Attempt(boolean isAccepted, Duration cpuTime, long allocatedBytes) {}

    boolean accepts(byte[] input) throws Exception {
        Attempt attempt = attempt(input);
        // The first attempt may have loaded classes.
        if (isExcessive(attempt))
            attempt = attempt(input);
        if (isExcessive(attempt))
            throw new AssertionError("An input of " + input.length + " bytes is too expensive: " + attempt);
        return attempt.isAccepted;
    }

    private Attempt attempt(byte[] input) throws Exception {
        long startNs = THREADS.getCurrentThreadCpuTime();
        long startBytes = THREADS.getCurrentThreadAllocatedBytes();
        boolean isAccepted = target.accepts(input);
        return new Attempt(isAccepted, Duration.ofNanos(THREADS.getCurrentThreadCpuTime() - startNs),
                THREADS.getCurrentThreadAllocatedBytes() - startBytes);
    }

    private boolean isExcessive(Attempt attempt) {
        return attempt.cpuTime.compareTo(MAX_CPU_TIME) > 0
                || attempt.allocatedBytes > target.maxAllocatedBytes();
    }
}
