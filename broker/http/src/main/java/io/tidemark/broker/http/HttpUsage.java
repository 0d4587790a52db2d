package io.tidemark.broker.http;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.tidemark.broker.net.admission.ConnectionQuota;
import io.tidemark.common.metrics.MetricFamily;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.port.DirectMemory;
import io.tidemark.common.port.MemoryBudget;
import java.net.InetAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** What the listener holds and has served. Written by the event loop; the metrics are safe on any thread. */
final class HttpUsage implements MetricSource {
    private final int maxConnections;
    private final ConnectionQuota quota;
    private final MemoryBudget bodies;
    private final AtomicInteger connections = new AtomicInteger();
    private final AtomicLong refusedConnections = new AtomicLong();
    private final Map<Integer, Long> repliesByStatus = new ConcurrentSkipListMap<>(
            Map.of(HttpResponseStatus.OK.code(), 0L));

    HttpUsage(HttpLimits limits, ConnectionQuota quota) {
        this.quota = quota;
        maxConnections = limits.maxConnections();
        bodies = new MemoryBudget(limits.maxBufferedBytes());
    }

    /** Counts a new connection, unless a limit of the listener or of the node is reached. */
    boolean tryOpen(InetAddress client) {
        if (connections.get() < maxConnections && DirectMemory.hasRoomFor(HttpLimits.CHUNK_BYTES)
                && quota.tryOpen(HttpEndpoint.NAME, client)) {
            connections.incrementAndGet();
            return true;
        }
        refusedConnections.incrementAndGet();
        return false;
    }

    void closed(InetAddress client) {
        quota.closed(HttpEndpoint.NAME, client);
        connections.decrementAndGet();
    }

    void replied(int status) {
        repliesByStatus.merge(status, 1L, Long::sum);
    }

    MemoryBudget bodies() {
        return bodies;
    }

    @Override
    public void addTo(MetricPage page) {
        page.gauge("tidemark_http_connections", "Open connections of the HTTP listener.")
                .add(connections.get());
        page.counter("tidemark_http_refused_connections_total",
                "HTTP connections that were closed at a limit.")
                .add(refusedConnections.get());
        page.gauge("tidemark_http_buffered_bytes", "The heap that bodies of HTTP requests and replies take.")
                .add(bodies.usedBytes());
        MetricFamily replies = page.counter("tidemark_http_responses_total",
                "HTTP responses, by their status.",
                "status");
        repliesByStatus.forEach((status, count) -> replies.add(count.longValue(), status.toString()));
    }
}
