package io.tidemark.broker.http;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.netty.channel.Channel;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.tidemark.broker.access.Authorization;
import io.tidemark.broker.net.OpenConnection;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.port.Shard;
import io.tidemark.common.system.BoundedPool;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The node's HTTP listener. Opened and closed by the thread that runs the node. */
public final class HttpListener {
    private static final int LOGIN_THREADS = 2;
    private static final int MAX_WAITING_LOGINS = 1_024;
    /** How long requests in progress may take at a shutdown. */
    private static final int DRAIN_MS = 2_000;
    private static final Logger LOG = LoggerFactory.getLogger(HttpListener.class);

    private final HttpEndpoint endpoint;
    private final HttpEnvironment node;
    private final HttpServer server;
    private final BoundedPool logins;

    /**
     * Reserves the address. Connections are refused until {@link #serve}.
     *
     * @throws IOException if it cannot be bound, with a sentence for the operator
     */
    public HttpListener(HttpEndpoint configured, HttpEnvironment node, HttpLimits limits) throws IOException {
        this.node = node;
        try {
            server = new HttpServer(HttpEndpoint.NAME,
                    new InetSocketAddress(InetAddress.getAllByName(configured.host())[0], configured.port()),
                    limits, node, node.clock(), node.faults());
        } catch (IOException | UnsupportedAddressTypeException e) {
            throw cannotBind(configured, e);
        }
        endpoint = configured.withPort(server.address().getPort());
        logins = new BoundedPool("http-login", LOGIN_THREADS, MAX_WAITING_LOGINS, node.faults());
    }

    private static IOException cannotBind(HttpEndpoint endpoint, Throwable cause) {
        return new IOException(
                "Failed to bind http.listener %s: %s; correct or remove http.listener, or stop the process that uses the port."
                        .formatted(endpoint, Objects.requireNonNullElse(cause.getMessage(), cause)),
                cause);
    }

    /**
     * Starts to accept connections.
     *
     * @param pages returns the application for browsers, given the other one as it must be called
     * @throws IOException if that fails, with a sentence for the operator
     */
    public void serve(HttpApplication application,
            Function<HttpApplication, Optional<BrowserApplication>> pages,
            RecordApplication records, Authorization authorization) throws IOException {
        Shard loop = server.loop();
        boolean isLoopback = server.address().getAddress().isLoopbackAddress();
        HttpApplication guarded = authorization.plugin().<HttpApplication>map(
                plugin -> new PluginAuthorizedApplication(application, plugin, loop,
                        endpoint.securedAs().name()))
                .orElse(application);
        try {
            server.serve(new Applications(guarded, pages.apply(guarded), records, authorization,
                    new HttpSecurity(node, endpoint, loop, logins),
                    new BrowserGuard(node.config(), endpoint)));
        } catch (IOException e) {
            throw cannotBind(endpoint, e);
        }
        LOG.info("Serving HTTP on {}; clients authenticate as on the listener {} ({})", endpoint,
                endpoint.securedAs().name(), endpoint.securedAs().protocol());
        if (!endpoint.hasTls() && !endpoint.isOpen() && !isLoopback)
            LOG.warn("Passwords and tokens reach {} unencrypted: begin http.listener with https://",
                    endpoint);
    }

    /** Passes the requests of clients that may send them to the application, the pages or the records. */
    private record Applications(HttpApplication application, Optional<BrowserApplication> pages,
            RecordApplication records, Authorization authorization, HttpSecurity security,
            BrowserGuard browsers)
            implements
                HttpConnection.Service {
        private static final String USUAL_HEADERS = "Authorization, Cache-Control, Content-Type, Last-Event-ID";

        @Override
        public void onAccepted(SocketChannel channel, InetAddress client) {
            security.encrypt(channel, client);
        }

        @Override
        public boolean isForRecords(RequestHead head) {
            return records.serves(head);
        }

        @Override
        public CompletableFuture<AdmittedRequest> admit(RequestHead head, HttpRequest request,
                Channel channel,
                InetAddress client) throws HttpRefusal {
            RequestLogin login = new RequestLogin(security, authorization, channel,
                    PasswordGuesses.Source.of(client, head.headers()),
                    request.headers().get(HttpHeaderNames.AUTHORIZATION));
            if (records.serves(head))
                return admitRecords(head, login);
            browsers.check(head.headers());
            if (pages.isEmpty() || !pages.get().serves(head))
                return login.byRequest().thenApply(
                        caller -> AdmittedRequest
                                .ofUser(text -> application.handle(head.toCall(caller, text))));
            browsers.checkPage(head);
            return pages.get().admit(head, login);
        }

        @Override
        public boolean isRead(RequestHead head) {
            return records.isRead(head);
        }

        @Override
        public HttpReply refusal(Optional<RequestHead> head, int status, String message) {
            if (head.filter(records::serves).isPresent())
                return records.refusal(head.orElseThrow(), status, message);
            return pages.isPresent() && head.filter(pages.get()::serves).isPresent()
                    ? pages.get().refusal(status, message) : application.refusal(status, message);
        }

        @Override
        public void addHeaders(Optional<RequestHead> head, int status, HttpHeaders headers) {
            head.filter(records::serves).ifPresent(each -> addCorsHeaders(each, headers));
            headers.set("X-Content-Type-Options", "nosniff");
            if (status == HttpResponseStatus.UNAUTHORIZED.code())
                headers.add("WWW-Authenticate", security.challenges());
        }

        /** Admits a request for records, or answers a browser's question about it (CORS). */
        private CompletableFuture<AdmittedRequest> admitRecords(RequestHead head, RequestLogin login)
                throws HttpRefusal {
            Optional<BodySignature> signature = records.signatureOf(head);
            // A foreign page cannot sign, so the checks for browsers do not apply.
            if (signature.isPresent())
                return completedFuture(new AdmittedRequest.OfSigned(
                        afterLogin(head, body -> login.bySignature(signature.get(), body))));
            if (allowedOrigin(head).isEmpty())
                browsers.checkRecords(head.headers());
            else if (head.method().equals("OPTIONS"))
                // A browser sends no credentials with it.
                return completedFuture(AdmittedRequest.answered(preflight(head)));
            Optional<BodyParts> parts = head.headers().containsKey("transfer-encoding")
                    ? records.partsOf(head)
                    : Optional.empty();
            // A stream may outlast its password or its token, so each part logs in again.
            if (parts.isPresent())
                return login.byRequest().thenApply(
                        _ -> new AdmittedRequest.OfParts(parts.get(),
                                afterLogin(head, _ -> login.byRequest())));
            return login.byRequest().thenApply(caller -> new AdmittedRequest.OfRecords(
                    (body, interrupted) -> records.handle(new RecordCall(caller, head, body, interrupted),
                            application)));
        }

        /** Returns a request whose client is authenticated once the body is there. */
        private AdmittedRequest.OfRecords afterLogin(RequestHead head,
                Function<byte[], CompletableFuture<HttpCaller>> login) {
            return new AdmittedRequest.OfRecords((body, interrupted) -> login.apply(body)
                    .thenCompose(
                            caller -> records.handle(new RecordCall(caller, head, body, interrupted),
                                    application))
                    .exceptionallyCompose(failure -> failure.getCause() instanceof HttpRefusal refusal
                            ? completedFuture(records.refusal(head, refusal.status(),
                                    String.valueOf(refusal.getMessage())))
                            : CompletableFuture.failedFuture(failure)));
        }

        /** Libraries for tracing add headers of their own, so an allowed page may send whichever it asks for. */
        private static HttpReply preflight(RequestHead head) {
            return new HttpReply(HttpResponseStatus.OK.code(),
                    Map.of("Access-Control-Allow-Methods", "GET, POST", "Access-Control-Allow-Headers",
                            head.headers().getOrDefault("access-control-request-headers", USUAL_HEADERS),
                            "Access-Control-Max-Age", "600", "Vary", "Access-Control-Request-Headers"),
                    ByteBuffer.allocate(0));
        }

        /** Lets an allowed page read a reply, also a refusal. */
        private void addCorsHeaders(RequestHead head, HttpHeaders headers) {
            headers.add("Vary", "Origin");
            allowedOrigin(head).ifPresent(origin -> headers.set("Access-Control-Allow-Origin", origin)
                    .set("Access-Control-Allow-Credentials", "true")
                    .set("Access-Control-Expose-Headers", "Retry-After"));
        }

        private Optional<String> allowedOrigin(RequestHead head) {
            return Optional.ofNullable(head.headers().get("origin")).filter(records::allowsOrigin);
        }
    }

    /** Returns the endpoint, with the actual port if the configured one is 0. */
    public HttpEndpoint endpoint() {
        return endpoint;
    }

    /** Returns the connections on which a request has been authenticated. Safe on any thread. */
    public Stream<OpenConnection> openConnections() {
        return server.openConnections();
    }

    /** Returns the listener's metrics. Safe on any thread. */
    public MetricSource metrics() {
        return server;
    }

    /** Stops to accept connections, lets the requests in progress finish, and ends the threads. */
    public void close() throws InterruptedException {
        server.close(DRAIN_MS);
        logins.close(DRAIN_MS);
    }
}
