package io.tidemark.common.disk;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.IoAction;
import io.tidemark.common.port.Shard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the writes of one shard to one log directory on another thread, in their order. The shard waits for them
 * as it would for a system call, but only for a limited time. After that the queue is <i>blocked</i>: writes return at once,
 * until the thread has caught up. Owned by the shard, except where stated.
 */
final class WriteQueue {
    /** The most writes that are queued. Beyond that the shard waits, however long it takes. */
    static final int MAX_WRITES = 8_192;

    /** The shard waits for submitted writes once their copies take this much direct memory. */
    static final int MAX_SUBMITTED_BYTES = 512 << 10;

    private final Shard shard;
    private final DiskThreads threads;
    private final Executor thread;
    private final WriteLimits limits;
    private final Consumer<IOException> onFailure;
    private final PendingWork work;
    private final Set<Path> files = new HashSet<>();
    private final List<Runnable> listeners = new ArrayList<>();
    private volatile CompletableFuture<Void> last = CompletableFuture.completedFuture(null);
    private volatile boolean isBlocked;
    /** Later writes are skipped, since they would leave a gap in a file. */
    private volatile @Nullable IOException failure;
    private int writes;
    private long bytes;
    private boolean isSubmitting;

    /** @param threadName of the thread that it creates */
    WriteQueue(Shard shard, Clock clock, DiskThreads threads, String threadName, WriteLimits limits,
            Consumer<IOException> onFailure) {
        this.shard = shard;
        this.threads = threads;
        thread = threads.pool(threadName, 1, MAX_WRITES);
        this.limits = limits;
        this.onFailure = onFailure;
        work = new PendingWork(clock);
    }

    /** Safe on any thread. */
    boolean isOnShard() {
        return shard.inShard();
    }

    /** Safe on any thread. */
    boolean isBlocked() {
        return isBlocked;
    }

    /** Safe on any thread. */
    long stalledMs() {
        return work.stalledMs();
    }

    void whenUnblocked(Runnable task) {
        listeners.add(task);
    }

    /** Returns whether a write to a file may be incomplete. */
    boolean contains(Path file) {
        return files.contains(file);
    }

    /** Returns whether a write to a file, or to any file in a directory, may be incomplete. */
    boolean touches(Path path) {
        return files.stream().anyMatch(each -> each.startsWith(path));
    }

    /**
     * Adds a write. Throws its error if the shard has waited for this write alone; otherwise an error fails the directory.
     *
     * @param copiedBytes the memory that it holds
     * @param cleanup runs after it, also if it fails or is skipped
     */
    void add(Path file, int copiedBytes, IoAction write, Runnable cleanup) throws IOException {
        boolean isAlone = !isSubmitting && !isBlocked && failure == null;
        files.add(file);
        writes++;
        bytes += copiedBytes;
        CompletableFuture<Void> done = new CompletableFuture<>();
        last = done;
        thread.execute(() -> {
            work.run(() -> run(write));
            cleanup.run();
            done.complete(null);
        });
        if (isAlone && tryDrain())
            throwOwnFailure();
        else
            keepLimits();
    }

    private void run(IoAction write) {
        try {
            if (failure == null)
                write.run();
        } catch (IOException e) {
            failure = e;
        }
    }

    private void throwOwnFailure() throws IOException {
        IOException own = failure;
        failure = null;
        if (own != null)
            throw own;
    }

    private void keepLimits() throws IOException {
        if (bytes >= MAX_SUBMITTED_BYTES || writes >= MAX_WRITES / 2)
            await();
        if (bytes >= limits.maxDeferredBytes() || writes >= MAX_WRITES) {
            threads.await(last);
            clear();
        }
        requireIntact();
    }

    /** As {@link DirectoryWrites#submit}. */
    void submit(Runnable task) {
        isSubmitting = true;
        try {
            task.run();
        } finally {
            isSubmitting = false;
        }
    }

    /** As {@link DirectoryWrites#await}. */
    void await() {
        if (writes > 0 && !isBlocked && tryDrain())
            reportFailure();
    }

    /** Waits for all writes so far, however long it takes. Safe on any thread. */
    void join() throws IOException {
        threads.await(last);
        requireIntact();
    }

    private void requireIntact() throws IOException {
        IOException earlier = reportFailure();
        if (earlier != null)
            throw new IOException("an earlier write has failed: " + earlier.getMessage(), earlier);
    }

    private @Nullable IOException reportFailure() {
        IOException earlier = failure;
        if (earlier != null)
            onFailure.accept(earlier);
        return earlier;
    }

    /** Returns whether all writes have ended in time. Otherwise the queue is blocked. */
    private boolean tryDrain() {
        if (threads.await(last, limits.maxWaitMs())) {
            clear();
            return true;
        }
        isBlocked = true;
        Future<?> _ = last.thenRun(() -> shard.execute(this::unblock));
        return false;
    }

    private void unblock() {
        if (!tryDrain())
            return;
        reportFailure();
        isBlocked = false;
        List<Runnable> waiting = List.copyOf(listeners);
        listeners.clear();
        waiting.forEach(Runnable::run);
    }

    private void clear() {
        files.clear();
        writes = 0;
        bytes = 0;
    }
}
