package io.tidemark.common.metrics;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * A source that takes a lock whose owner may be waiting for a disk. Another thread tries the lock first, and the source
 * is left out while that does not return. Owned by the thread of the metrics.
 */
public final class ProbedSource implements MetricSource {
    private final String name;
    private final MetricSource source;
    private final Runnable probe;
    private final Executor pool;
    private CompletableFuture<?> lastProbe = CompletableFuture.completedFuture(true);

    /** @param probe takes and releases the lock; blocks at most one thread of the pool */
    public ProbedSource(String name, MetricSource source, Runnable probe, Executor pool) {
        this.name = name;
        this.source = source;
        this.probe = probe;
        this.pool = pool;
    }

    @Override
    public void addTo(MetricPage page) throws InterruptedException {
        if (lastProbe.isDone())
            lastProbe = CompletableFuture.runAsync(probe, pool);
        SourceWaits.await(lastProbe, name);
        source.addTo(page);
    }
}
