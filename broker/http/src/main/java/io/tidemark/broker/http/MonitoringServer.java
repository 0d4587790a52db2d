package io.tidemark.broker.http;

import static io.tidemark.broker.http.HttpReply.text;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.netty.channel.Channel;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.port.Shard;
import io.tidemark.common.system.BoundedPool;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the node's metrics and health. Its event loop, {@code monitoring-0}, waits for no other thread. */
public final class MonitoringServer implements HttpConnection.Service {
    public static final HttpLimits LIMITS = new HttpLimits(32, 1 << 20, 10_000);

    /** How long before the timeout of its connection a request that still waits gets 503. */
    private static final int REPLY_MS = 500;
    private static final Logger LOG = LoggerFactory.getLogger(MonitoringServer.class);

    private final Supplier<List<String>> notReadyBecause;
    private final KnownHosts hosts;
    private final HttpServer server;
    private final BoundedPool readiness;
    private final MetricCollector collector;

    /**
     * Starts a server. The suppliers are called on threads that may block, in any state of the node.
     *
     * @param notReadyBecause returns one sentence for each reason why the node cannot serve clients
     * @throws IOException if the address cannot be bound
     */
    public MonitoringServer(InetSocketAddress address, KnownHosts hosts, HttpLimits limits,
            Supplier<List<MetricSource>> sources,
            Supplier<List<String>> notReadyBecause, Clock clock) throws IOException {
        if (address.isUnresolved())
            throw new IOException("unknown host");
        this.notReadyBecause = notReadyBecause;
        this.hosts = hosts;
        // An error here must not halt the node, which serves clients without metrics, too.
        FaultHandler faults = (message, cause) -> {
            LOG.error("{}", message, cause);
            return new IllegalStateException(message, cause);
        };
        server = new HttpServer("monitoring", address, limits, null, clock, faults);
        readiness = new BoundedPool("readiness", 1, limits.maxConnections(), faults);
        collector = new MetricCollector(sources, server.loop(), clock, faults);
        server.serve(this);
    }

    /** Returns the port, which the system has chosen if it is 0 in the address. */
    public int port() {
        return server.address().getPort();
    }

    /** A probe such as netcat ends its output before it reads the reply. */
    @Override
    public void onAccepted(SocketChannel channel, InetAddress client) {
        channel.config().setAllowHalfClosure(true);
        channel.pipeline().addLast(new RequestLineFilter());
    }

    @Override
    public CompletableFuture<AdmittedRequest> admit(RequestHead head, HttpRequest request, Channel channel,
            InetAddress client) throws HttpRefusal {
        hosts.check(head.headers());
        if (!request.method().equals(HttpMethod.GET))
            throw new HttpRefusal(HttpResponseStatus.METHOD_NOT_ALLOWED, "Only GET is supported.");
        try {
            String path = new URI(request.uri()).getPath();
            return completedFuture(AdmittedRequest.ofStranger(_ -> switch (path) {
                case "/metrics" -> inTime(collector.collect(), "Timed out collecting metrics.");
                case "/health/live" -> completedFuture(text(200, "The node is running."));
                case "/health/ready" -> checkReadiness();
                case null, default -> completedFuture(
                        text(404, "Not found. The endpoints are /metrics, /health/live and /health/ready."));
            }));
        } catch (URISyntaxException e) {
            throw HttpRefusal.undecodable(e);
        }
    }

    private CompletableFuture<HttpReply> checkReadiness() {
        String stuck = "Timed out checking the node.";
        try {
            return inTime(CompletableFuture.supplyAsync(() -> {
                List<String> reasons = notReadyBecause.get();
                return reasons.isEmpty() ? text(200, "The node is ready.")
                        : text(503, String.join("\n", reasons));
            }, readiness), stuck);
        } catch (RejectedExecutionException _) {
            return completedFuture(text(503, stuck));
        }
    }

    private CompletableFuture<HttpReply> inTime(CompletableFuture<HttpReply> reply, String otherwise) {
        Shard.Timer timer = server.loop().schedule(server.limits().timeoutMs() - REPLY_MS,
                () -> reply.complete(text(503, otherwise)));
        return reply.whenCompleteAsync((_, _) -> timer.cancel(), server.loop());
    }

    @Override
    public HttpReply refusal(Optional<RequestHead> head, int status, String message) {
        return text(status, message);
    }

    @Override
    public void addHeaders(Optional<RequestHead> head, int status, HttpHeaders headers) {
        // Idle connections would use up the few that are allowed.
        headers.set("Connection", "close");
        if (status == HttpResponseStatus.METHOD_NOT_ALLOWED.code())
            headers.set("Allow", "GET");
    }

    /** Closes all connections. */
    public void close() throws InterruptedException {
        server.close(0);
        collector.close();
        readiness.close(0);
    }
}
