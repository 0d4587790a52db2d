package io.tidemark.common.disk;

import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** How the disk of a log directory keeps up with its writers. The defaults are those of a disk that always does. */
public interface DirectoryWrites {
    DirectoryWrites UNLIMITED = new DirectoryWrites() {};

    /** Less than the stall after which leaders move by default. */
    long STALLED_AFTER_MS = 1_000;

    /** Returns how fast each writer may write now: infinitely while the disk keeps up, and not at all at its limit. */
    default double bytesPerMs() {
        return Double.POSITIVE_INFINITY;
    }

    /** Returns whether the disk does not keep up, even if the page cache still hides that from its writers. */
    default boolean isBehind() {
        return Double.isFinite(bytesPerMs());
    }

    /** Returns whether writes that do not wait for their turn have filled the memory in front of the disk twice over. */
    default boolean isOverfull() {
        return false;
    }

    /** Returns the bytes that may be only in the page cache. Safe on any thread. */
    default long dirtyBytes() {
        return 0;
    }

    /** Returns the {@link #dirtyBytes} at which all writers wait. Safe on any thread. */
    default long dirtyLimitBytes() {
        return Long.MAX_VALUE;
    }

    /**
     * Returns the threads for a flush.
     *
     * @param shared the threads that all directories use
     * @param isAwaited whether acknowledgements wait for the flush
     */
    default Executor flushThreads(Executor shared, boolean isAwaited) {
        return shared;
    }

    /** Returns for how long writers have waited for the disk without any progress. Safe on any thread. */
    default long stalledMs() {
        return 0;
    }

    /** Returns whether readers and new logs are better off elsewhere. Safe on any thread. */
    default boolean isStalled() {
        return stalledMs() >= STALLED_AFTER_MS;
    }

    /** Sets the listener for errors that occur after their write has returned. It is called on any thread. */
    default void onFailure(Consumer<IOException> listener) {}
}
