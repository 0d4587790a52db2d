package io.tidemark.broker.metrics;

import io.tidemark.common.metrics.MetricPage;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** A page that is collected for some requests at once. It knows when nobody uses it any more. Safe on any thread. */
final class SharedPage implements AutoCloseable {
    private final CompletableFuture<MetricPage> page = new CompletableFuture<>();
    private final Consumer<MetricPage> whenUnused;

    /** The requests that have not closed it, and the collector until the page is complete. */
    private final AtomicInteger users = new AtomicInteger(2);

    /** Creates a page for one request. {@code whenUnused} gets it after the last use, if it could be collected. */
    SharedPage(Consumer<MetricPage> whenUnused) {
        this.whenUnused = whenUnused;
    }

    /** Adds a request, which must call {@link #close}; returns false if the page is not in use any more. */
    boolean join() {
        return users.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
    }

    /** Called by the collector. */
    void complete(MetricPage collected) {
        page.complete(collected);
        close();
    }

    /** Called by the collector. */
    void fail(Exception cause) {
        page.completeExceptionally(cause);
        close();
    }

    /** Waits for the page. It is valid until {@link #close}. */
    MetricPage get(int seconds) throws InterruptedException, ExecutionException, TimeoutException {
        return page.get(seconds, TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        if (users.decrementAndGet() == 0 && !page.isCompletedExceptionally())
            whenUnused.accept(page.join());
    }
}
