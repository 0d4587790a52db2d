package io.tidemark.broker.http;

import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.metrics.SourceWaits;
import io.tidemark.common.metrics.ValuesUnavailableException;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.port.Shard;
import io.tidemark.common.system.BoundedPool;
import io.tidemark.common.system.OutOfMemory;
import java.lang.ref.SoftReference;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the values of all sources into pages, one page at a time, on a thread of its own. Requests that arrive
 * before a page is begun share it. Owned by the event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // The callback handles failures.
final class MetricCollector {
    /** The maximum number of requests at a time, since the page of each may need some megabytes. */
    static final int MAX_PAGES = 4;

    private static final Map<String, String> HEADERS = Map.of("Content-Type",
            "text/plain; version=0.0.4; charset=utf-8");
    private static final Logger LOG = LoggerFactory.getLogger(MetricCollector.class);

    private final Supplier<List<MetricSource>> sources;
    private final Shard loop;
    private final Clock clock;
    private final BoundedPool thread;

    /** The requests for the page that is not begun yet, and those for the one that is being collected. */
    private final List<CompletableFuture<HttpReply>> waiting = new ArrayList<>();
    private List<CompletableFuture<HttpReply>> collecting = List.of();

    /** The page of each reply that is being written. */
    private final List<MetricPage> inUse = new ArrayList<>();

    /** The latest page that nobody reads any more. The JVM frees it if nobody has asked for metrics for a while. */
    private SoftReference<@Nullable MetricPage> unused = new SoftReference<>(null);

    MetricCollector(Supplier<List<MetricSource>> sources, Shard loop, Clock clock, FaultHandler faults) {
        this.sources = sources;
        this.loop = loop;
        this.clock = clock;
        thread = new BoundedPool("metrics", 1, 1, faults);
    }

    /** Replies with values that are not older than this call, unless the caller completes the reply before. */
    CompletableFuture<HttpReply> collect() {
        waiting.removeIf(Future::isDone);
        if (waiting.size() + collecting.stream().filter(each -> !each.isDone()).count()
                + inUse.size() >= MAX_PAGES)
            return CompletableFuture
                    .completedFuture(HttpReply.text(503, "Too many clients are reading metrics."));
        CompletableFuture<HttpReply> reply = new CompletableFuture<>();
        waiting.add(reply);
        beginNext();
        return reply;
    }

    private void beginNext() {
        if (waiting.isEmpty() || !collecting.isEmpty())
            return;
        collecting = List.copyOf(waiting);
        waiting.clear();
        Optional<MetricPage> memory = Optional.ofNullable(unused.get());
        unused.clear();
        CompletableFuture.completedFuture(memory).thenApplyAsync(before -> {
            MetricPage page = before.map(MetricPage::next).orElseGet(MetricPage::new);
            SourceWaits.ofOnePage(() -> fill(page));
            return page;
        }, thread).whenCompleteAsync((page, failure) -> {
            // No reply is written before this task ends, so the page is not taken for unused meanwhile.
            for (CompletableFuture<HttpReply> each : collecting) {
                if (!each.isDone())
                    each.complete(page != null ? reply(page) : failed(failure));
            }
            collecting = List.of();
            beginNext();
        }, loop);
    }

    private HttpReply reply(MetricPage page) {
        inUse.add(page);
        return new HttpReply(200, HEADERS, ByteBuffer.allocate(0),
                new HttpReply.Streamed(page.length(), page.pieces(), () -> {
                    inUse.remove(page);
                    if (!inUse.contains(page))
                        unused = new SoftReference<>(page);
                }));
    }

    private static HttpReply failed(Throwable failure) {
        OutOfMemory.escalate(failure);
        LOG.warn("Failed to collect metrics", failure);
        return HttpReply.text(500, "Failed to collect metrics; see the log of the node.");
    }

    private void fill(MetricPage page) {
        long begin = clock.monotonicNanos();
        int failed = 0;
        for (MetricSource each : sources.get())
            failed += isAdded(each, page) ? 0 : 1;
        page.gauge("tidemark_metrics_failed_sources", "Parts of the node whose values are not on this page.")
                .add(failed);
        page.gauge("tidemark_metrics_dropped_series",
                "Values that are not on this page, since their families are full.").add(page.dropped());
        page.gauge("tidemark_metrics_collection_seconds", "The time that it took to collect this page.")
                .add((clock.monotonicNanos() - begin) / 1e9);
    }

    private static boolean isAdded(MetricSource source, MetricPage page) {
        try {
            source.addTo(page);
            return true;
        } catch (RejectedExecutionException e) {
            LOG.debug("Skipped the metrics of a component that is closed", e);
            return false;
        } catch (ValuesUnavailableException e) {
            LOG.warn("Failed to collect some metrics: {}", e.getMessage());
            return false;
        } catch (InterruptedException | RuntimeException e) {
            LOG.warn("Failed to collect some metrics: {}", e.toString(), e);
            return false;
        }
    }

    /** Ends the thread after the current page. */
    void close() throws InterruptedException {
        thread.close(0);
    }
}
