package io.tidemark.broker.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.tidemark.broker.access.Authorization;
import io.tidemark.common.port.OutOfMemory;
import io.tidemark.common.port.Shard;
import java.net.InetAddress;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the requests of one connection, one after the other. Owned by the event loop. */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the channel, and callbacks handle failures.
final class HttpConnection extends SimpleChannelInboundHandler<HttpObject> {
    private static final Logger LOG = LoggerFactory.getLogger(HttpConnection.class);

    /** What the connections of a listener share. */
    record Shared(Shard loop, HttpApplication application, Optional<BrowserApplication> pages,
            Authorization authorization, HttpSecurity security,
            BrowserGuard browsers, HttpUsage usage, long timeoutMs) {}

    private sealed interface State {
        record Idle() implements State {}

        record Authenticating() implements State {}

        record Receiving(AdmittedRequest request) implements State {}

        record Calling() implements State {}

        record Replying() implements State {}

        record Closed() implements State {}
    }

    private final Shared shared;
    private final SocketChannel channel;
    private final InetAddress client;
    private final PausableRequestDecoder decoder;
    private final BodyBuffer body;
    private State state = new State.Idle();
    private Shard.Timer timeout;
    private boolean keepsAlive = true;
    private boolean isHeadRequest;
    /** Whether the current request has arrived to its end. */
    private boolean isReceived;
    private long receivedBytes;
    private Charset declaredCharset = StandardCharsets.UTF_8;
    /** Present if the current request is for a page. */
    private Optional<BrowserApplication> pages = Optional.empty();

    HttpConnection(Shared shared, SocketChannel channel, InetAddress client, PausableRequestDecoder decoder) {
        this.shared = shared;
        this.channel = channel;
        this.client = client;
        this.decoder = decoder;
        body = new BodyBuffer(shared.usage().bodies());
        timeout = shared.loop().schedule(shared.timeoutMs(), this::onTimeout);
    }

    private void enter(State next) {
        state = next;
        restartTimer(shared.timeoutMs());
        if (next instanceof State.Idle || next instanceof State.Receiving)
            decoder.resume();
        else
            decoder.pause();
    }

    private void restartTimer(long delayMs) {
        timeout.cancel();
        timeout = shared.loop().schedule(delayMs, this::onTimeout);
    }

    // ---- the request

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject message) {
        if (!channel.isActive() || state instanceof State.Replying)
            return;
        try {
            if (message instanceof HttpRequest request)
                onHead(request);
            else
                onContent((HttpContent) message);
        } catch (HttpRefusal refusal) {
            refuse(refusal);
        }
    }

    private void onHead(HttpRequest request) throws HttpRefusal {
        isReceived = false;
        receivedBytes = 0;
        isHeadRequest = request.method().equals(HttpMethod.HEAD);
        keepsAlive = HttpUtil.isKeepAlive(request);
        requireDecoded(request);
        declaredCharset = HttpUtil.getCharset(request, StandardCharsets.UTF_8);
        RequestHead head = RequestHead.of(request);
        pages = shared.pages().filter(each -> each.serves(head));
        shared.browsers().check(head.headers());
        if (pages.isPresent())
            shared.browsers().checkPage(head);
        CompletableFuture<AdmittedRequest> admission = admit(head,
                new RequestLogin(shared.security(), shared.authorization(), channel, client,
                        request.headers().get(HttpHeaderNames.AUTHORIZATION)));
        enter(new State.Authenticating());
        admission.whenComplete((admitted, failure) -> {
            if (state instanceof State.Closed)
                release();
            else if (failure != null)
                refuse(HttpRefusal.of(failure));
            else
                onAdmitted(request, Objects.requireNonNull(admitted));
        });
    }

    private CompletableFuture<AdmittedRequest> admit(RequestHead head,
            RequestLogin login) {
        return pages.isPresent() ? pages.get().admit(head, login)
                : login.byRequest().thenApply(caller -> AdmittedRequest
                        .ofUser(text -> shared.application().handle(head.toCall(caller, text))));
    }

    private static void requireDecoded(HttpObject message) throws HttpRefusal {
        if (message.decoderResult().isFailure())
            throw HttpRefusal.undecodable(message.decoderResult().cause());
    }

    private void onAdmitted(HttpRequest request, AdmittedRequest admitted) {
        if (isReceived) {
            call(admitted, "");
            return;
        }
        if (HttpUtil.is100ContinueExpected(request))
            channel.writeAndFlush(
                    new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
        enter(new State.Receiving(admitted));
    }

    private void onContent(HttpContent content) throws HttpRefusal {
        requireDecoded(content);
        receivedBytes += content.content().readableBytes();
        if (state instanceof State.Receiving(AdmittedRequest admitted)
                && receivedBytes > admitted.maxBodyBytes())
            throw HttpRefusal.bodyTooLarge(admitted.maxBodyBytes());
        body.append(content.content());
        isReceived = content instanceof LastHttpContent;
        if (isReceived && state instanceof State.Receiving(AdmittedRequest admitted))
            call(admitted, body.takeText(declaredCharset));
    }

    private void call(AdmittedRequest request, String text) {
        enter(new State.Calling());
        CompletableFuture.completedFuture(text).thenCompose(request.serve())
                .exceptionally(this::internalError)
                .thenAccept(reply -> shared.loop().dispatch(() -> onResult(reply), () -> {}));
    }

    private HttpReply internalError(Throwable failure) {
        OutOfMemory.escalate(failure);
        LOG.error("Failed to serve an HTTP request from {}", client.getHostAddress(), failure);
        return refusal(HttpResponseStatus.INTERNAL_SERVER_ERROR.code(),
                "The request has failed; the node's log has the reason.");
    }

    // ---- the reply

    private void onResult(HttpReply reply) {
        if (state instanceof State.Closed)
            release();
        else if (body.tryHold(reply))
            send(reply);
        else
            refuse(HttpRefusal.noMemory());
    }

    private void refuse(HttpRefusal refusal) {
        keepsAlive = false;
        body.release();
        send(refusal(refusal.status(), String.valueOf(refusal.getMessage())));
    }

    private HttpReply refusal(int status, String message) {
        return pages.isPresent() ? pages.get().refusal(status, message)
                : shared.application().refusal(status, message);
    }

    private void send(HttpReply reply) {
        enter(new State.Replying());
        ReplyWriter writer;
        try {
            writer = new ReplyWriter(channel, reply, !isHeadRequest);
        } catch (IllegalArgumentException invalidHeader) {
            send(internalError(invalidHeader));
            return;
        }
        writer.headers().set("Connection", keepsAlive ? "keep-alive" : "close");
        if (reply.status() == HttpResponseStatus.UNAUTHORIZED.code())
            writer.headers().add("WWW-Authenticate", shared.security().challenges());
        shared.usage().replied(reply.status());
        writer.write(this::onWritten);
    }

    private void onWritten() {
        body.release();
        if (!channel.isActive())
            return;
        if (keepsAlive)
            enter(new State.Idle());
        else if (isReceived)
            channel.close();
        else {
            restartTimer(HttpLimits.LINGER_MS);
            channel.shutdownOutput();
            decoder.discard();
        }
    }

    // ---- the end

    private void onTimeout() {
        if (state instanceof State.Receiving)
            refuse(new HttpRefusal(HttpResponseStatus.REQUEST_TIMEOUT,
                    "The request body did not arrive within " + shared.timeoutMs() + " ms."));
        else
            channel.close();
    }

    /** Closes the connection, after the reply if a request is in progress. */
    void drain() {
        keepsAlive = false;
        if (state instanceof State.Idle)
            channel.close();
    }

    /** A login or a call in progress keeps its share of the limits, or clients could pile them up by disconnecting. */
    @Override
    public void channelUnregistered(ChannelHandlerContext context) {
        timeout.cancel();
        if (!(state instanceof State.Authenticating || state instanceof State.Calling))
            release();
        state = new State.Closed();
    }

    private void release() {
        body.release();
        shared.usage().closed(client);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        OutOfMemory.escalate(cause);
        LOG.debug("Closing the HTTP connection from {}", client, cause);
        channel.close();
    }
}
