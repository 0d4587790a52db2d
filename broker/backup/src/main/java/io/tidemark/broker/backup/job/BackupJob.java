package io.tidemark.broker.backup.job;

import io.tidemark.common.port.Clock;
import io.tidemark.common.status.JobProgress;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** The progress and the waits of one job. Its own thread updates it; any thread may poll or cancel it. */
public final class BackupJob {
    /** A job that nobody has polled for this long stops. */
    static final int ABANDONED_MS = 15_000;

    /** A last resort: brokers, controllers and coordinators have shorter timeouts of their own. */
    private static final int MAX_WAIT_MS = 45_000;

    private final Clock clock;
    private final CountDownLatch cancelled = new CountDownLatch(1);
    private volatile long abandonedAtMs = Long.MAX_VALUE;
    private final AtomicReference<JobProgress> progress = new AtomicReference<>(
            JobProgress.newBuilder().setPhase("Waiting for an earlier job").build());

    public BackupJob(Clock clock) {
        this.clock = clock;
    }

    void polled() {
        abandonedAtMs = clock.monotonicMs() + ABANDONED_MS;
    }

    void cancel() {
        cancelled.countDown();
    }

    /** Throws if the job is to stop. */
    public void checkCancelled() throws TransientFailure {
        if (clock.monotonicMs() > abandonedAtMs)
            cancel();
        if (cancelled.getCount() == 0)
            throw new TransientFailure("The job was cancelled, or the broker is stopping.");
    }

    public JobProgress progress() {
        return Objects.requireNonNull(progress.get());
    }

    /** Begins a phase; its size is 0 if that is unknown. */
    public void enter(String phase, long totalBytes) {
        progress.set(JobProgress.newBuilder().setPhase(phase).setTotalBytes(totalBytes).build());
    }

    /** Sets the size of the phase, once it is known. */
    public void expect(long totalBytes) {
        progress.set(progress().toBuilder().setTotalBytes(totalBytes).build());
    }

    public void advance(long bytes) {
        advanceTo(progress().getDoneBytes() + bytes);
    }

    void advanceTo(long bytes) {
        progress.set(progress().toBuilder().setDoneBytes(bytes).build());
    }

    public void pause(long ms) throws TransientFailure {
        try {
            cancelled.await(ms, TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            cancel();
        }
        checkCancelled();
    }

    /** Starts an operation with a callback, and waits for its result. */
    public <T> T call(Consumer<Consumer<T>> operation) throws IOException {
        checkCancelled();
        CompletableFuture<T> result = new CompletableFuture<>();
        operation.accept(result::complete);
        return await(result);
    }

    /** Waits for a result. After a timeout it has failed, so that its late supplier can release it. */
    public static <T> T await(CompletableFuture<T> result) throws IOException {
        result.orTimeout(MAX_WAIT_MS, TimeUnit.MILLISECONDS).handle((_, _) -> true).join();
        if (!result.isCompletedExceptionally())
            return result.resultNow();
        throw result.exceptionNow() instanceof IOException failure ? failure
                : new TransientFailure("The broker has not responded within " + MAX_WAIT_MS + " ms.");
    }
}
