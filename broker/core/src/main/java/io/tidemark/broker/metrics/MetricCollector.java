package io.tidemark.broker.metrics;

import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.metrics.SourceWaits;
import io.tidemark.common.metrics.ValuesUnavailableException;
import io.tidemark.common.port.BoundedPool;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.FaultHandler;
import java.lang.ref.SoftReference;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the values of all sources into pages, one page at a time, on a thread of its own. Requests that arrive
 * before a page is begun share it. Safe on any thread.
 */
final class MetricCollector {
    private static final Logger LOG = LoggerFactory.getLogger(MetricCollector.class);

    private final Supplier<List<MetricSource>> sources;
    private final Clock clock;
    private final BoundedPool thread;

    /** The page that is not begun yet; null if there is none. */
    private final AtomicReference<@Nullable SharedPage> next = new AtomicReference<>();

    /** The latest page that nobody reads any more. The JVM frees it if nobody has asked for metrics for a while. */
    private final AtomicReference<SoftReference<@Nullable MetricPage>> used = new AtomicReference<>(
            new SoftReference<>(null));

    /**
     * Creates a collector.
     *
     * @param sources returns the sources of the next page
     * @param faults receives errors of the thread; must not halt the node
     */
    MetricCollector(Supplier<List<MetricSource>> sources, Clock clock, FaultHandler faults) {
        this.sources = sources;
        this.clock = clock;
        thread = new BoundedPool("metrics", 1, 1, faults);
    }

    /**
     * Returns a page with values that are not older than this call. The caller must close it.
     *
     * @throws RejectedExecutionException if the collector is closed
     */
    SharedPage collect() {
        while (true) {
            SharedPage waiting = next.get();
            if (waiting != null && waiting.join())
                return waiting;
            SharedPage page = new SharedPage(unused -> used.set(new SoftReference<>(unused)));
            if (next.compareAndSet(waiting, page)) {
                begin(page);
                return page;
            }
        }
    }

    private void begin(SharedPage page) {
        try {
            thread.execute(() -> {
                next.set(null);
                SourceWaits.ofOnePage(() -> fill(page));
            });
        } catch (RejectedExecutionException e) {
            next.set(null);
            throw e;
        }
    }

    /** Returns an empty page, if possible with the memory of an earlier one. */
    private MetricPage emptyPage() {
        MetricPage before = used.getAndSet(new SoftReference<>(null)).get();
        return before == null ? new MetricPage() : before.next();
    }

    private void fill(SharedPage result) {
        long begin = clock.monotonicNanos();
        MetricPage page = emptyPage();
        int failed = 0;
        try {
            for (MetricSource each : sources.get())
                failed += isAdded(each, page) ? 0 : 1;
        } catch (InterruptedException | RuntimeException e) {
            result.fail(e);
            return;
        }
        page.gauge("tidemark_metrics_failed_sources", "Parts of the node whose values are not on this page.")
                .add(failed);
        page.gauge("tidemark_metrics_dropped_series",
                "Values that are not on this page, since their families are full.").add(page.dropped());
        page.gauge("tidemark_metrics_collection_seconds", "The time that it took to collect this page.")
                .add((clock.monotonicNanos() - begin) / 1e9);
        result.complete(page);
    }

    private static boolean isAdded(MetricSource source, MetricPage page) throws InterruptedException {
        try {
            source.addTo(page);
            return true;
        } catch (RejectedExecutionException e) {
            LOG.debug("Skipped the metrics of a component that is closed", e);
            return false;
        } catch (ValuesUnavailableException e) {
            LOG.warn("Failed to collect some metrics: {}", e.getMessage());
            return false;
        } catch (RuntimeException e) {
            LOG.warn("Failed to collect some metrics: {}", e.toString(), e);
            return false;
        }
    }

    /** Ends the thread after the current page. */
    void close() throws InterruptedException {
        thread.close(0);
    }
}
