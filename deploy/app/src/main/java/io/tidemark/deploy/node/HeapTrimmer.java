package io.tidemark.deploy.node;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Shrinks a heap that is mostly empty. G1 enlarges the heap whenever its pauses are long, as on saturated cores, which
 * does not help a limited young generation. It shrinks the heap only after marking, which a larger heap puts off. So a
 * busy node would take gigabytes from the page cache. Owned by one thread.
 */
final class HeapTrimmer {
    /** After marking, G1 keeps up to 3.3 times what is in use. */
    private static final int MAX_TIMES_NEEDED = 4;
    private static final long MIN_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final long youngBytes;
    private final LongSupplier heapBytes;
    private final Runnable mark;

    /** The size at the start or after the last trim; flags such as {@code -Xms} may allow no smaller one. */
    private long trimmedBytes;
    private long trimmedNanos;
    /** The lowest use since the last trim. Only marking shows whether what was added later is garbage. */
    private long neededBytes = Long.MAX_VALUE;

    HeapTrimmer(long youngBytes, LongSupplier heapBytes, Runnable mark, long nowNanos) {
        this.youngBytes = youngBytes;
        this.heapBytes = heapBytes;
        this.mark = mark;
        this.trimmedBytes = heapBytes.getAsLong();
        this.trimmedNanos = nowNanos;
    }

    /** Returns nothing unless a requested collection runs in the background. */
    static Optional<HeapTrimmer> ofProcess(long nowNanos) {
        HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        if (!Stream.of("UseG1GC", "ExplicitGCInvokesConcurrent")
                .allMatch(flag -> Boolean.parseBoolean(jvm.getVMOption(flag).getValue())))
            return Optional.empty();
        return Optional.of(new HeapTrimmer(Long.parseLong(jvm.getVMOption("MaxNewSize").getValue()),
                Runtime.getRuntime()::totalMemory, System::gc, nowNanos));
    }

    /** Blocks the caller while the heap is marked. */
    void trimIfOversized(long usedBytes, long nowNanos) {
        neededBytes = Math.min(neededBytes, usedBytes);
        long allowedBytes = Math.max(trimmedBytes, MAX_TIMES_NEEDED * (neededBytes + youngBytes));
        if (heapBytes.getAsLong() <= allowedBytes || nowNanos - trimmedNanos < MIN_INTERVAL_NANOS)
            return;
        mark.run();
        trimmedBytes = heapBytes.getAsLong();
        trimmedNanos = nowNanos;
        neededBytes = Long.MAX_VALUE;
    }
}
