package io.tidemark.sim;

import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;

/** Measures the direct buffers of this JVM. */
public final class DirectBuffers {
    private DirectBuffers() {}

    /** Includes those that are unreachable, but not yet collected. */
    public static long usedBytes() {
        return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .filter(pool -> pool.getName().equals("direct")).findFirst().orElseThrow().getMemoryUsed();
    }
}
