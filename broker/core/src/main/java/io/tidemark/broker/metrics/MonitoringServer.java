package io.tidemark.broker.metrics;

import static io.tidemark.broker.metrics.BoundedHttpServers.MAX_CONNECTIONS;
import static io.tidemark.broker.metrics.BoundedHttpServers.REQUEST_SECONDS;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.port.BoundedPool;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.FaultHandler;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Responds to requests for the node's metrics and health by HTTP. Each connection that sends something has a thread
 * until it has its response or is too slow; further connections are closed. Safe on any thread.
 */
public final class MonitoringServer {
    /** The maximum number of responses with metrics at a time, since each may need some megabytes. */
    static final int MAX_PAGES = 4;

    private static final String TEXT = "text/plain; charset=utf-8";
    private static final Logger LOG = LoggerFactory.getLogger(MonitoringServer.class);

    private final MonitoredNode node;
    private final HttpServer server;
    private final BoundedPool threads;
    private final MetricCollector collector;
    private final AtomicInteger pages = new AtomicInteger();

    private MonitoringServer(HttpServer server, MonitoredNode node, Clock clock) {
        this.node = node;
        this.server = server;
        // An error here must not halt the node, which serves clients without metrics, too.
        FaultHandler faults = (message, cause) -> {
            LOG.error("{}", message, cause);
            return new IllegalStateException(message, cause);
        };
        threads = new BoundedPool("monitoring", MAX_CONNECTIONS, MAX_CONNECTIONS, faults);
        collector = new MetricCollector(node::metrics, clock, faults);
    }

    /**
     * Starts a server.
     *
     * @throws IOException if the address cannot be bound
     */
    public static MonitoringServer start(InetSocketAddress address, MonitoredNode node, Clock clock)
            throws IOException {
        HttpServer server = BoundedHttpServers.create(address);
        MonitoringServer created = new MonitoringServer(server, node, clock);
        server.setExecutor(created.threads);
        server.createContext("/", created::handle);
        server.start();
        return created;
    }

    /** Returns the port, which the system has chosen if it is 0 in the address. */
    public int port() {
        return server.getAddress().getPort();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (!exchange.getRequestMethod().equals("GET")) {
                exchange.getResponseHeaders().set("Allow", "GET");
                respond(exchange, 405, "Only GET is supported.\n");
                return;
            }
            switch (exchange.getRequestURI().getPath()) {
                case "/metrics" -> respondWithMetrics(exchange);
                case "/health/live" -> respond(exchange, 200, "The node is running.\n");
                case "/health/ready" -> respondWithReadiness(exchange);
                case null, default ->
                    respond(exchange, 404,
                            "Not found. The endpoints are /metrics, /health/live and /health/ready.\n");
            }
        }
    }

    private void respondWithReadiness(HttpExchange exchange) throws IOException {
        List<String> reasons = node.notReadyBecause();
        if (reasons.isEmpty())
            respond(exchange, 200, "The node is ready.\n");
        else
            respond(exchange, 503, String.join("\n", reasons) + "\n");
    }

    private void respondWithMetrics(HttpExchange exchange) throws IOException {
        try {
            if (pages.incrementAndGet() > MAX_PAGES)
                respond(exchange, 503, "Too many clients are reading metrics.\n");
            else
                respondWithPage(exchange);
        } catch (TimeoutException e) {
            respond(exchange, 503, "Timed out collecting metrics.\n");
        } catch (RejectedExecutionException e) {
            LOG.debug("Rejected a metrics request during shutdown", e);
            respond(exchange, 503, "The node is stopping.\n");
        } catch (ExecutionException e) {
            LOG.warn("Failed to collect metrics", e);
            respond(exchange, 500, "Failed to collect metrics; see the log of the node.\n");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            pages.decrementAndGet();
        }
    }

    private void respondWithPage(HttpExchange exchange)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        try (SharedPage shared = collector.collect()) {
            write(shared.get(REQUEST_SECONDS), exchange);
        }
    }

    private static void write(MetricPage page, HttpExchange exchange) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
        // With a length, the JDK's server passes large pieces on as they are.
        exchange.sendResponseHeaders(200, page.length());
        try (OutputStream out = exchange.getResponseBody()) {
            page.writeTo(out);
        }
    }

    private static void respond(HttpExchange exchange, int status, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", TEXT);
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }

    /** Collects no more pages; the other requests are served. */
    void stopCollecting() throws InterruptedException {
        collector.close();
    }

    /** Closes all connections. */
    public void close() throws InterruptedException {
        stopCollecting();
        server.stop(0);
        threads.close(0);
    }
}
