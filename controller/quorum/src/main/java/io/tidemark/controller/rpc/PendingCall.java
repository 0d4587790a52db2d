package io.tidemark.controller.rpc;

import com.alipay.sofa.jraft.error.InvokeTimeoutException;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.google.protobuf.Message;
import io.netty.util.concurrent.Future;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A call whose response has not arrived yet. Only the first completion counts: a response, a failure or the timeout.
 * Safe on any thread.
 */
final class PendingCall {
    private final Message request;
    private final InvokeCallback callback;
    private final Executor workers;
    private final AtomicBoolean done = new AtomicBoolean();
    private volatile boolean sent;
    private volatile @Nullable Future<?> timeout;
    private volatile @Nullable Runnable onDone;

    PendingCall(Message request, InvokeCallback callback, Executor workers) {
        this.request = request;
        this.callback = callback;
        this.workers = workers;
    }

    Message request() {
        return request;
    }

    /**
     * Marks the call as sent; to be called before it is written. Returns false when the call is already completed and
     * must not be sent.
     */
    boolean markSent() {
        sent = true;
        return !done.get();
    }

    void setTimer(Future<?> timer) {
        timeout = timer;
        if (done.get())
            timer.cancel(false);
    }

    /** Runs a task when the call is completed, or at once if it already is. */
    void whenDone(Runnable task) {
        onDone = task;
        if (done.get())
            task.run();
    }

    void succeed(Message response) {
        complete(response, null);
    }

    void fail(Throwable cause) {
        complete(null, cause);
    }

    /** Fails the call because no response arrived in time; the peer's name is for the message. */
    void timeOut(String peer, long timeoutMs) {
        if (!done.compareAndSet(false, true))
            return;
        String message = peer + " did not respond within " + timeoutMs + " ms";
        finish(null, sent ? new InvokeTimeoutException(message) : new CallNotSent(message, (Throwable) null));
    }

    private void complete(@Nullable Message response, @Nullable Throwable cause) {
        if (done.compareAndSet(false, true))
            finish(response, cause);
    }

    private void finish(@Nullable Message response, @Nullable Throwable cause) {
        Future<?> timer = timeout;
        if (timer != null)
            timer.cancel(false);
        Runnable task = onDone;
        if (task != null)
            task.run();
        Executor executor = callback.executor();
        try {
            (executor == null ? workers : executor).execute(() -> callback.complete(response, cause));
        } catch (RejectedExecutionException full) {
            // Without its callback JRaft would wait forever: running it late and on the wrong thread is better.
            callback.complete(null, cause == null ? full : cause);
        }
    }
}
