package io.tidemark.testing.bench.controller;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Measures the processor time of this thread and of the collector: the serial collector runs its pauses on the JVM's
 * own thread. Excludes other processes. Used by one thread.
 */
final class ProcessorClock {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    /**
     * The {@code schedstat} file of the collector's thread: nanoseconds on the processor, nanoseconds waiting, and the
     * number of time slices.
     */
    private final Path collectorSchedstat;

    ProcessorClock() throws IOException {
        try (Stream<Path> threads = Files.list(Path.of("/proc/self/task"))) {
            collectorSchedstat = threads.filter(ProcessorClock::isCollector).findFirst()
                    .orElseThrow(() -> new IOException("there is no thread named VM Thread"))
                    .resolve("schedstat");
        }
    }

    private static boolean isCollector(Path thread) {
        try {
            return Files.readString(thread.resolve("comm")).strip().equals("VM Thread");
        } catch (IOException e) {
            return false;
        }
    }

    /** Nanoseconds since an arbitrary moment. */
    long nanos() {
        try {
            String times = Files.readString(collectorSchedstat);
            return THREADS.getCurrentThreadCpuTime() + Long.parseLong(times.substring(0, times.indexOf(' ')));
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
