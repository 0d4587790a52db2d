package io.tidemark.deploy.node;

import io.tidemark.common.port.Clock;
import io.tidemark.common.system.OutOfMemory;
import io.tidemark.deploy.logging.OutOfMemoryAppender;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Halts a node that is out of memory where the JVM does not, and trims an oversized heap. It has its own thread, since any
 * other may be stuck.
 */
final class MemoryWatch {
    private static final int CHECK_EVERY_SECONDS = 2;

    /** The collectors that stop the process for the whole heap: those of G1, Serial and Parallel. */
    private static final Set<String> FULL_COLLECTORS = Set.of("G1 Old Generation", "MarkSweepCompact",
            "PS MarkSweep");

    private static final Logger LOG = LoggerFactory.getLogger(MemoryWatch.class);

    private final Clock clock;
    private final CollectorOverhead overhead = new CollectorOverhead();

    MemoryWatch(Clock clock) {
        this.clock = clock;
    }

    /** Watches uncaught errors and the log from now on, and the heap until {@code stopped} opens. */
    void begin(CountDownLatch stopped) {
        Thread.setDefaultUncaughtExceptionHandler(MemoryWatch::onUncaught);
        OutOfMemoryAppender.attach();
        ManagementFactory.getGarbageCollectorMXBeans().stream()
                .filter(each -> FULL_COLLECTORS.contains(each.getName())).findFirst()
                .ifPresent(full -> Thread.ofPlatform().name("memory-watch").daemon()
                        .start(() -> watch(full, stopped)));
    }

    private static void onUncaught(Thread thread, Throwable failure) {
        OutOfMemory.haltIfCauseOf(failure);
        LOG.error("Uncaught exception in thread {}", thread.getName(), failure);
    }

    private void watch(GarbageCollectorMXBean full, CountDownLatch stopped) {
        Optional<HeapTrimmer> trimmer = HeapTrimmer.ofProcess(clock.monotonicNanos());
        try {
            while (!stopped.await(CHECK_EVERY_SECONDS, TimeUnit.SECONDS)) {
                check(full);
                trimmer.ifPresent(heap -> heap.trimIfOversized(usedBytes(), clock.monotonicNanos()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static long usedBytes() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    private void check(GarbageCollectorMXBean full) {
        Runtime runtime = Runtime.getRuntime();
        if (usedBytes() < CollectorOverhead.FULL_HEAP * runtime.maxMemory()) {
            overhead.reset();
            return;
        }
        overhead.add(new CollectorOverhead.Sample(clock.monotonicNanos(), full.getCollectionCount(),
                full.getCollectionTime()))
                .ifPresent(what -> OutOfMemory.halt(
                        "the heap of " + (runtime.maxMemory() >> 20) + " MiB is full, and " + what,
                        OutOfMemory.HEAP_REMEDY));
    }
}
