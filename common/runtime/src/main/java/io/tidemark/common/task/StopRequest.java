package io.tidemark.common.task;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * A request to stop a node, which may arrive in any of its states, also while it starts. Code that blocks during the
 * start waits through {@link #await}, and long work calls {@link #check} from time to time: both throw a
 * {@link CancellationException} once the request is made. Threads are not interrupted, since an interrupt closes the
 * file that a thread is using. Safe on any thread.
 */
public final class StopRequest {
    private final CompletableFuture<Void> made = new CompletableFuture<>();

    /** Makes the request; a second one changes nothing. */
    public void trigger() {
        made.complete(null);
    }

    public boolean isTriggered() {
        return made.isDone();
    }

    /**
     * Ends the caller's work if the node is to stop.
     *
     * @throws CancellationException if the request is made
     */
    public void check() {
        if (isTriggered())
            throw new CancellationException("The node was asked to stop");
    }

    /**
     * Waits for a result, or for this request, which cancels {@code result}.
     *
     * @throws CancellationException if the request is made first
     * @throws ExecutionException if there is no result, with the cause
     */
    @SuppressWarnings("FutureReturnValueIgnored") // Cancelling does not fail.
    public <T> T await(CompletableFuture<T> result) throws ExecutionException, InterruptedException {
        made.thenRun(() -> result.cancel(false));
        return result.get();
    }
}
