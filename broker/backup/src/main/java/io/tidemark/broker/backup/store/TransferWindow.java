package io.tidemark.broker.backup.store;

import io.tidemark.common.port.IoSupplier;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Runs uploads or downloads side by side within a bound on their memory, and handles their results in order on the
 * calling thread. Used by one thread, and not after it has thrown.
 */
public final class TransferWindow {
    static final int MAX_TRANSFERS = 32;

    /** Longer than the timeouts of the S3 client; a file system has none. */
    private static final int TIMEOUT_MINUTES = 10;

    private record InFlight<T>(int bytes, CompletableFuture<T> result, BlockingSink<T> then) {
        void finish() throws IOException {
            result.orTimeout(TIMEOUT_MINUTES, TimeUnit.MINUTES).handle((_, _) -> true).join();
            if (!result.isCompletedExceptionally())
                then.accept(result.resultNow());
            else if (result.exceptionNow() instanceof IOException failure)
                throw failure;
            else
                throw new IOException("A request to the store has failed: " + result.exceptionNow(),
                        result.exceptionNow());
        }
    }

    private final Executor threads;
    private final long maxBytes;
    private final BlockingSink<Integer> admission;
    private final Deque<InFlight<?>> inFlight = new ArrayDeque<>();
    private long bytes;

    /** @param maxBytes exceeded by one transfer at most */
    public TransferWindow(Executor threads, long maxBytes) {
        this(threads, maxBytes, _ -> {});
    }

    /** @param admission gets the size of each transfer, and returns when it may start */
    public TransferWindow(Executor threads, long maxBytes, BlockingSink<Integer> admission) {
        this.threads = threads;
        this.maxBytes = maxBytes;
        this.admission = admission;
    }

    /** Starts a transfer, and then finishes the oldest ones until there is room for another. */
    public <T> void add(int size, IoSupplier<T> work, BlockingSink<T> then) throws IOException {
        admission.accept(size);
        CompletableFuture<T> result = new CompletableFuture<>();
        threads.execute(() -> {
            try {
                result.complete(work.run());
            } catch (IOException | RuntimeException e) {
                result.completeExceptionally(e);
            }
        });
        enqueue(new InFlight<>(size, result, then));
    }

    /** Runs a task if all transfers so far succeed. */
    public void afterAll(Runnable task) throws IOException {
        enqueue(new InFlight<>(0, CompletableFuture.completedFuture(task), Runnable::run));
    }

    private void enqueue(InFlight<?> transfer) throws IOException {
        inFlight.add(transfer);
        bytes += transfer.bytes();
        while (bytes > maxBytes || inFlight.size() >= MAX_TRANSFERS)
            finishOldest();
    }

    public void drain() throws IOException {
        while (!inFlight.isEmpty())
            finishOldest();
    }

    private void finishOldest() throws IOException {
        InFlight<?> oldest = inFlight.remove();
        bytes -= oldest.bytes();
        oldest.finish();
    }
}
