package io.tidemark.common.port.write;

import java.util.concurrent.Executor;

/** Creates the threads of a {@link PacedDisk}, so that a simulation can replace them. */
public interface DiskThreads {
    /** Returns a pool that refuses a task while {@code maxWaiting} others wait for one of its threads. */
    Executor pool(String name, int threads, int maxWaiting);
}
