package io.tidemark.broker.peer;

import io.tidemark.common.port.Shard;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The response to one request, with a timeout; whichever comes first counts. Owned by the shard.
 *
 * @param <T> the response
 */
public final class AwaitedResponse<T> {
    private final Shard shard;
    private final Consumer<@Nullable T> callback;
    private final Shard.Timer timer;
    private boolean isComplete;

    /** @param callback called once, on the shard; with null if there is no response */
    public AwaitedResponse(Shard shard, long timeoutMs, Consumer<@Nullable T> callback) {
        this.shard = shard;
        this.callback = callback;
        timer = shard.schedule(timeoutMs, () -> complete(null));
    }

    /** As {@link #complete}, in a task of its own. Safe on any thread. */
    public void arrived(@Nullable T response) {
        try {
            shard.execute(() -> complete(response));
        } catch (RejectedExecutionException full) {
            // The timeout completes the request.
        }
    }

    /** Gives the request up without a callback. */
    public void cancel() {
        isComplete = true;
        timer.cancel();
    }

    /** Passes a response on, unless the request is complete already. */
    public void complete(@Nullable T response) {
        if (isComplete)
            return;
        isComplete = true;
        timer.cancel();
        callback.accept(response);
    }
}
