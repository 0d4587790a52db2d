package io.tidemark.broker.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.tidemark.common.port.Shard;
import io.tidemark.common.system.OutOfMemory;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the requests of one connection, one after the other. Owned by the event loop. */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the channel, and callbacks handle failures.
final class HttpConnection extends SimpleChannelInboundHandler<HttpObject> {
    private static final Logger LOG = LoggerFactory.getLogger(HttpConnection.class);

    /** What a server does with its requests. Called on the event loop, so it must not block. */
    interface Service {
        /** Prepares a new connection, before the handlers of HTTP are added. */
        void onAccepted(SocketChannel channel, InetAddress client);

        default boolean isForRecords(RequestHead head) {
            return false;
        }

        /** Decides how a request is served, before its body is read. Must complete on the event loop. */
        CompletableFuture<AdmittedRequest> admit(RequestHead head, HttpRequest request, Channel channel,
                InetAddress client) throws HttpRefusal;

        /** Returns whether a request reads records. */
        default boolean isRead(RequestHead head) {
            return false;
        }

        /** Returns the reply to a refused request, given the latest head that was valid. */
        HttpReply refusal(Optional<RequestHead> head, int status, String message);

        void addHeaders(Optional<RequestHead> head, int status, HttpHeaders headers);
    }

    private sealed interface State {
        record Idle() implements State {}

        record Authenticating() implements State {}

        record Receiving(AdmittedRequest request) implements State {}

        record Streaming(StreamedRequest request) implements State {}

        record Calling() implements State {}

        record Replying() implements State {}

        record Closed() implements State {}
    }

    private final HttpServer server;
    private final Service service;
    private final SocketChannel channel;
    private final InetAddress client;
    private final PausableRequestDecoder decoder;
    private final BodyBuffer body;
    /** Stands for this connection among the {@link UnprovenBodies}. */
    private final Runnable eviction = this::evict;
    private State state = new State.Idle();
    private Shard.Timer timeout;
    private boolean keepsAlive = true;
    private boolean isHeadRequest;
    /** Whether a stream is sent in chunks. Without them, some libraries wait until their buffer is full. */
    private boolean takesChunks;
    /** Whether the current request has arrived to its end. */
    private boolean isReceived;
    private boolean isForRecords;
    private boolean isForReads;
    /** Whether the current request reads records. */
    private boolean isRead;
    /** Tells the latest call for records to stop waiting. */
    private CompletableFuture<Void> interrupted = new CompletableFuture<>();
    private long receivedBytes;
    private Charset declaredCharset = StandardCharsets.UTF_8;
    private Optional<RequestHead> head = Optional.empty();

    HttpConnection(HttpServer server, Service service, BodyBuffer body, SocketChannel channel,
            InetAddress client,
            PausableRequestDecoder decoder) {
        this.server = server;
        this.service = service;
        this.body = body;
        this.channel = channel;
        this.client = client;
        this.decoder = decoder;
        timeout = server.loop().schedule(server.limits().idleMs(), this::onTimeout);
    }

    private void enter(State next) {
        server.unproven().remove(eviction);
        state = next;
        restartTimer(next instanceof State.Idle ? server.limits().idleMs() : server.limits().timeoutMs());
        if (next instanceof State.Idle || next instanceof State.Receiving)
            decoder.resume();
        else
            decoder.pause();
    }

    private void restartTimer(long delayMs) {
        timeout.cancel();
        timeout = server.loop().schedule(delayMs, this::onTimeout);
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
            if (state instanceof State.Streaming(StreamedRequest request))
                request.stop(refusal);
            else
                refuse(refusal);
        }
    }

    private void onHead(HttpRequest request) throws HttpRefusal {
        isReceived = false;
        receivedBytes = 0;
        isHeadRequest = request.method().equals(HttpMethod.HEAD);
        takesChunks = !isHeadRequest && request.protocolVersion().equals(HttpVersion.HTTP_1_1);
        keepsAlive = HttpUtil.isKeepAlive(request);
        requireDecoded(request);
        declaredCharset = HttpUtil.getCharset(request, StandardCharsets.UTF_8);
        head = Optional.of(RequestHead.of(request));
        head.get().checkBody(HttpUtil.getContentLength(request, 0L), service.isForRecords(head.get()));
        CompletableFuture<AdmittedRequest> admission = service.admit(head.get(), request, channel, client);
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

    private static void requireDecoded(HttpObject message) throws HttpRefusal {
        if (message.decoderResult().isFailure())
            throw HttpRefusal.undecodable(message.decoderResult().cause());
    }

    private void onAdmitted(HttpRequest request, AdmittedRequest admitted) {
        try {
            if (HttpUtil.getContentLength(request, 0) > admitted.maxBodyBytes())
                throw HttpRefusal.bodyTooLarge(admitted.maxBodyBytes());
            boolean asksForRecords = !(admitted instanceof AdmittedRequest.OfText);
            // Anyone can claim a signature, which must not use up the connections of users.
            countRecords(asksForRecords && !(admitted instanceof AdmittedRequest.OfSigned));
            body.expect(HttpUtil.getContentLength(request, 0), asksForRecords);
            if (isReceived)
                call(admitted);
            else
                receive(request, admitted);
        } catch (HttpRefusal refusal) {
            refuse(refusal);
        }
    }

    private void countRecords(boolean asksForRecords) throws HttpRefusal {
        isRead = asksForRecords && service.isRead(head.orElseThrow());
        if (isRead && !isForReads)
            server.useForReads();
        isForReads |= isRead;
        if (asksForRecords && !isForRecords)
            server.useForRecords();
        isForRecords |= asksForRecords;
    }

    private void receive(HttpRequest request, AdmittedRequest admitted) {
        if (HttpUtil.is100ContinueExpected(request))
            channel.writeAndFlush(
                    new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
        enter(new State.Receiving(admitted));
    }

    private void onContent(HttpContent content) throws HttpRefusal {
        requireDecoded(content);
        int bytes = content.content().readableBytes();
        if (state instanceof State.Receiving(AdmittedRequest.OfParts request))
            streamIfLong(request, bytes);
        receivedBytes += bytes;
        if (state instanceof State.Streaming(StreamedRequest request)) {
            isReceived = content instanceof LastHttpContent;
            request.onContent(content.content(), isReceived);
            return;
        }
        if (state instanceof State.Receiving(AdmittedRequest admitted)
                && receivedBytes > admitted.maxBodyBytes())
            throw HttpRefusal.bodyTooLarge(admitted.maxBodyBytes());
        body.append(content.content());
        isReceived = content instanceof LastHttpContent;
        if (isReceived && state instanceof State.Receiving(AdmittedRequest admitted))
            call(admitted);
        else if (state instanceof State.Receiving(AdmittedRequest.OfSigned _))
            server.unproven().add(eviction, bytes);
    }

    /** Serves a request part by part once its body has taken too long, or has become too large, to be served whole. */
    private void streamIfLong(AdmittedRequest.OfParts request, int moreBytes) {
        if (receivedBytes + moreBytes > HttpLimits.WHOLE_BODY_BYTES)
            stream(request);
        else if (receivedBytes == 0 && moreBytes > 0)
            restartTimer(HttpLimits.WHOLE_BODY_MS);
    }

    private StreamedRequest stream(AdmittedRequest.OfParts request) {
        keepsAlive = false;
        interrupted = new CompletableFuture<>();
        StreamedRequest streamed = new StreamedRequest(request.parts(), new PartExchange(request.each()),
                channel,
                body);
        state = new State.Streaming(streamed);
        restartTimer(server.limits().timeoutMs());
        return streamed;
    }

    /** Lets a streamed request use this connection. */
    private final class PartExchange implements StreamedRequest.Exchange {
        private final AdmittedRequest.OfRecords each;

        PartExchange(AdmittedRequest.OfRecords each) {
            this.each = each;
        }

        @Override
        public CompletableFuture<HttpReply> serve(byte[] part) {
            return call(each, part).exceptionally(HttpConnection.this::internalError);
        }

        @Override
        public HttpReply replyTo(HttpRefusal refusal) {
            return service.refusal(head, refusal.status(), String.valueOf(refusal.getMessage()));
        }

        @Override
        public void begin(HttpReply reply) {
            HttpResponse response = new DefaultHttpResponse(HttpVersion.HTTP_1_1,
                    HttpResponseStatus.valueOf(reply.status()));
            reply.headers().forEach(response.headers()::set);
            response.headers().set("Transfer-Encoding", "chunked").set("Connection", "close");
            service.addHeaders(head, reply.status(), response.headers());
            server.replied(reply.status());
            channel.write(response);
        }

        @Override
        public void setReading(boolean isReading) {
            if (isReading)
                decoder.resume();
            else
                decoder.pause();
        }

        @Override
        public void onProgress() {
            if (channel.isActive())
                restartTimer(server.limits().timeoutMs());
        }

        @Override
        public void onEnd() {
            if (state instanceof State.Closed) {
                release();
            } else {
                enter(new State.Replying());
                onWritten();
            }
        }
    }

    private void call(AdmittedRequest request) throws HttpRefusal {
        interrupted = new CompletableFuture<>();
        CompletableFuture<HttpReply> result = switch (request) {
            case AdmittedRequest.OfText text ->
                CompletableFuture.completedFuture(body.takeText(declaredCharset)).thenCompose(text.serve());
            case AdmittedRequest.OfRecords records -> call(records, body.takeBytes());
            case AdmittedRequest.OfParts parts -> call(parts.each(), body.takeBytes());
            case AdmittedRequest.OfSigned signed -> call(signed.checked(), body.takeBytes());
        };
        enter(new State.Calling());
        result
                .exceptionally(this::internalError)
                .thenAccept(reply -> server.loop().dispatch(() -> onResult(reply), () -> {}));
    }

    /**
     * When many readers connect at once, their work would take the cores while the head of a write is still unread. So a
     * read begins only after the other requests that have arrived in this turn.
     */
    private CompletableFuture<HttpReply> call(AdmittedRequest.OfRecords request, byte[] bytes) {
        return CompletableFuture.completedFuture(interrupted).thenComposeAsync(
                interruption -> request.serve().apply(bytes, interruption),
                isRead ? channel.eventLoop() : Runnable::run);
    }

    private void evict() {
        refuse(HttpRefusal.noMemory());
    }

    private HttpReply internalError(Throwable failure) {
        OutOfMemory.escalate(failure);
        LOG.error("Failed to serve an HTTP request from {}", client.getHostAddress(), failure);
        return service.refusal(head, HttpResponseStatus.INTERNAL_SERVER_ERROR.code(),
                "The request has failed; the node's log has the reason.");
    }

    // ---- the reply

    private void onResult(HttpReply reply) {
        if (!(state instanceof State.Closed) && tryHold(reply.body(), reply.onDiscarded())) {
            send(reply);
            return;
        }
        reply.rest().onEnd().run();
        reply.onDiscarded().run();
        if (state instanceof State.Closed)
            release();
        else
            refuse(HttpRefusal.noMemory());
    }

    private boolean tryHold(ByteBuffer reply, Runnable onAborted) {
        return body.tryHold(reply, !isRead ? null : () -> {
            body.release();
            channel.close();
            onAborted.run();
        });
    }

    private void refuse(HttpRefusal refusal) {
        keepsAlive = false;
        body.release();
        send(service.refusal(head, refusal.status(), String.valueOf(refusal.getMessage())));
    }

    private void send(HttpReply reply) {
        enter(new State.Replying());
        HttpResponse response = new DefaultHttpResponse(HttpVersion.HTTP_1_1,
                HttpResponseStatus.valueOf(reply.status()));
        try {
            reply.headers().forEach(response.headers()::set);
        } catch (IllegalArgumentException invalidHeader) {
            send(internalError(invalidHeader));
            return;
        }
        long length = reply.body().remaining() + reply.rest().length();
        if (reply.stream().isPresent()) {
            keepsAlive = false;
            HttpUtil.setTransferEncodingChunked(response, takesChunks);
        } else if (!response.status().equals(HttpResponseStatus.NOT_MODIFIED)) {
            // With 304 it would be the length of the cached copy (RFC 9110, 8.6).
            response.headers().set("Content-Length", length);
        }
        response.headers().set("Connection", keepsAlive ? "keep-alive" : "close");
        response.headers().set("Date", server.date());
        service.addHeaders(head, reply.status(), response.headers());
        keepsAlive = HttpUtil.isKeepAlive(response);
        server.replied(reply.status());
        channel.write(response);
        writeChunk(reply.body().duplicate(), reply.rest(), isHeadRequest ? 0 : length,
                isHeadRequest ? null : reply.stream().orElse(null));
    }

    /**
     * Writes a chunk at a time, so that a client that does not read holds little direct memory.
     *
     * @param stream what follows; null if the reply ends with these bytes
     */
    private void writeChunk(ByteBuffer current, HttpReply.Streamed rest, long leftBytes,
            @Nullable ReplyStream stream) {
        body.onProgress();
        ByteBuffer piece = current.hasRemaining() || leftBytes == 0 ? current : rest.pieces().get();
        int size = (int) Math.min(leftBytes, Math.min(piece.remaining(), HttpLimits.CHUNK_BYTES));
        ByteBuf chunk = Unpooled.wrappedBuffer(piece.slice(piece.position(), size));
        piece.position(piece.position() + size);
        boolean isLast = size == leftBytes && stream == null;
        channel.writeAndFlush(isLast ? new DefaultLastHttpContent(chunk) : new DefaultHttpContent(chunk))
                .addListener(write -> {
                    if (isLast || !write.isSuccess())
                        rest.onEnd().run();
                    if (!write.isSuccess()) {
                        OutOfMemory.escalate(write.cause());
                        channel.close();
                    } else if (size < leftBytes)
                        // In a task of its own, so that other connections are served meanwhile.
                        channel.eventLoop().execute(() -> writeChunk(piece, rest, leftBytes - size, stream));
                    else if (stream == null)
                        onWritten();
                    else
                        pull(stream);
                });
    }

    /** Asks a stream for more once the client has taken all so far. Like a call, that keeps its share of the limits. */
    private void pull(ReplyStream stream) {
        if (state instanceof State.Closed)
            return;
        body.release();
        enter(new State.Calling());
        CompletableFuture.completedFuture(stream).thenCompose(ReplyStream::next).exceptionally(failure -> {
            internalError(failure);
            // Without the last chunk, the client can tell that the reply is incomplete.
            channel.close();
            return Optional.empty();
        }).thenAcceptAsync(piece -> onPiece(piece, stream), server.loop());
    }

    private void onPiece(Optional<ByteBuffer> piece, ReplyStream stream) {
        if (state instanceof State.Closed) {
            release();
            return;
        }
        enter(new State.Replying());
        if (piece.isPresent() && tryHold(piece.get(), () -> {}))
            writeChunk(piece.get(), HttpReply.Streamed.NONE, piece.get().remaining(), stream);
        else if (piece.isEmpty() || isRead)
            // A reader loses nothing with a piece that has no room, since it resumes after the one before.
            writeChunk(ByteBuffer.allocate(0), HttpReply.Streamed.NONE, 0, null);
        else
            channel.close();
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
        if (state instanceof State.Receiving(AdmittedRequest.OfParts request) && receivedBytes > 0)
            stream(request).advance();
        else if (state instanceof State.Receiving)
            refuse(lateBody());
        else if (state instanceof State.Streaming(StreamedRequest request) && request.isIdle())
            request.stop(lateBody());
        else
            channel.close();
    }

    private HttpRefusal lateBody() {
        return new HttpRefusal(HttpResponseStatus.REQUEST_TIMEOUT,
                "The request body did not arrive within " + server.limits().timeoutMs() + " ms.");
    }

    /** Closes the connection, after the reply if a request is in progress. */
    void drain() {
        keepsAlive = false;
        interrupted.complete(null);
        if (state instanceof State.Idle)
            channel.close();
        else if (state instanceof State.Streaming(StreamedRequest request) && !isReceived)
            request.stop(new HttpRefusal(HttpResponseStatus.SERVICE_UNAVAILABLE,
                    "This node is stopping; send the remaining records to another one."));
    }

    /** If the service allows half-closure, a client that has ended its output still gets the reply to its request. */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent && !isReceived)
            channel.close();
    }

    /** A login or a call in progress keeps its share of the limits, or clients could pile them up by disconnecting. */
    @Override
    public void channelUnregistered(ChannelHandlerContext context) {
        timeout.cancel();
        server.unproven().remove(eviction);
        State last = state;
        state = new State.Closed();
        if (last instanceof State.Streaming(StreamedRequest request))
            request.advance();
        else if (!(last instanceof State.Authenticating || last instanceof State.Calling))
            release();
        interrupted.complete(null);
    }

    private void release() {
        body.release();
        server.closed(client, isForRecords, isForReads);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        OutOfMemory.escalate(cause);
        LOG.debug("Closing the HTTP connection from {}", client, cause);
        channel.close();
    }
}
