package io.tidemark.broker.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.tidemark.broker.net.NetCounters.CloseReason;
import io.tidemark.broker.net.ResponseOrder.PendingRequest;
import io.tidemark.broker.net.frame.FrameReceiver;
import io.tidemark.broker.net.security.TlsFailure;
import io.tidemark.common.port.EventLoopShard;
import io.tidemark.common.port.Shard;
import io.tidemark.common.wire.DecodedRequest;
import io.tidemark.common.wire.MalformedFrame;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A client's connection. Its state is owned by its shard; a {@link Responder} may be given on any thread and is passed
 * to the shard.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write or close closes the channel, which is handled.
public final class ClientConnection extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(ClientConnection.class);

    final Channel channel;
    private final EventLoopShard shard;
    private final ListenerContext listenerContext;
    private final FrameReceiver receiver;
    private final ResponseOrder<UnansweredRequest> unanswered = new ResponseOrder<>();

    /** Time of the last request or response; the idle time counts from here. */
    private long lastActiveNanos;
    private long frameBeganNanos;

    /** Bytes of an incomplete frame, as counted in the request memory. */
    private long partialCounted;
    private boolean paused;

    /** Whether frames are being processed; a response that is given meanwhile must not start that again. */
    private boolean isProcessing;

    /** Whether it pauses after a long turn, so that the shard can serve other connections. */
    private boolean isYielding;
    private boolean closed;

    /** Read by any thread; written by the connection's shard. */
    private volatile KafkaPrincipal principal = KafkaPrincipal.ANONYMOUS;
    private Shard.@Nullable Timer timeoutCheck;

    /** Null on a listener without authentication. */
    private @Nullable ConnectionLogin login;

    /** The memory of its incomplete frame. */
    private final ClientMemoryLimit.Share partial;
    private final UnsentResponses unsent;
    private final ConnectionMute mute;

    ClientConnection(Channel channel, EventLoopShard shard, ListenerContext listenerContext,
            FrameReceiver receiver) {
        this.channel = channel;
        this.shard = shard;
        this.listenerContext = listenerContext;
        this.receiver = receiver;
        lastActiveNanos = listenerContext.clock().monotonicNanos();
        partial = listenerContext.memory().partialFrames().share(() -> onShard(this::onPartialFrameEviction));
        unsent = new UnsentResponses(channel, shard, listenerContext, () -> onShard(this::onUnsentEviction),
                this::regulate);
        mute = new ConnectionMute(shard, listenerContext.clock(), this::onUnmuted);
    }

    /** Returns the name of the listener that accepted the connection, in capitals. */
    public String listenerName() {
        return listenerContext.listenerName();
    }

    /** Returns the shard that owns the connection. */
    public EventLoopShard shard() {
        return shard;
    }

    /** Returns the client's address, or the loopback address after the connection has closed. */
    public InetAddress remoteAddress() {
        return channel.remoteAddress() instanceof InetSocketAddress remote ? remote.getAddress()
                : InetAddress.getLoopbackAddress();
    }

    /** Returns the principal that the client is authenticated as; the anonymous one without authentication. */
    public KafkaPrincipal principal() {
        return principal;
    }

    /** Sets the principal of all further requests. Called on the connection's shard. */
    void authenticated(KafkaPrincipal client) {
        principal = client;
    }

    // ---- requests

    @Override
    public void channelActive(ChannelHandlerContext context) {
        ConnectionLogin.Shared logins = listenerContext.security().logins();
        if (logins != null)
            login = new ConnectionLogin(this, listenerContext, logins, receiver);
        scheduleTimeoutCheck();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        if (closed) {
            ((ByteBuf) bytes).release();
            return;
        }
        receiver.received((ByteBuf) bytes);
        processFrames();
        if (!canTakeMore())
            regulate();
    }

    /** Processes the received frames, up to the limits: one read can contain hundreds. */
    private void processFrames() {
        isProcessing = true;
        long startNanos = listenerContext.clock().monotonicNanos();
        try {
            for (ByteBuf frame = nextFrame(); frame != null; frame = nextFrame()) {
                receive(frame);
                yieldAfterLongTurn(startNanos);
            }
            countPartial();
        } catch (MalformedFrame e) {
            if (receiver.beginsWithTls())
                listenerContext.security().refuse(this, TlsFailure.UNEXPECTED);
            else if (login != null)
                login.onMalformed(e.getMessage());
            close(CloseReason.MALFORMED, e.getMessage());
        } finally {
            isProcessing = false;
        }
    }

    /** Pauses after a long turn if more frames are available, so that the shard can serve other connections. */
    private void yieldAfterLongTurn(long startNanos) {
        if (closed || listenerContext.clock().monotonicNanos() - startNanos < NetLimits.LONG_TURN_NANOS
                || !receiver.hasFrame())
            return;
        isYielding = true;
        // A timer, since the shard would run a task before it polls its sockets again.
        shard.schedule(0, () -> {
            isYielding = false;
            regulate();
        });
    }

    private @Nullable ByteBuf nextFrame() {
        return canTakeMore() ? receiver.nextFrame() : null;
    }

    private boolean canTakeMore() {
        return !closed && !isYielding && !mute.isActive() && unanswered.size() < NetLimits.MAX_UNANSWERED
                && (login == null || !login.isBusy())
                && unsent.isWritable()
                && !listenerContext.unsent().isExceeded();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        regulate();
    }

    /** Counts the memory of an incomplete frame, without the first buffer that every connection may have. */
    private void countPartial() {
        if (closed)
            return;
        long now = receiver.partialBytes();
        long counted = now > FrameReceiver.FIRST_BUFFER_BYTES ? now : 0;
        if (now > 0 && frameBeganNanos == 0)
            frameBeganNanos = listenerContext.clock().monotonicNanos();
        if (now == 0)
            frameBeganNanos = 0;
        recount(counted);
    }

    private void recount(long counted) {
        long before = partialCounted;
        partialCounted = counted;
        if (counted == before)
            return;
        long nowNanos = listenerContext.clock().monotonicNanos();
        partial.set(counted, nowNanos);
        if (counted > before) {
            listenerContext.memory().take(counted - before);
            listenerContext.memory().partialFrames().closeStalled(shard, nowNanos);
        } else
            listenerContext.memory().give(before - counted);
    }

    private void receive(ByteBuf frame) {
        lastActiveNanos = listenerContext.clock().monotonicNanos();
        frameBeganNanos = 0;
        listenerContext.memory().take(frame.readableBytes());
        recount(0);
        listenerContext.memory().returnPass(this);
        boolean kept = false;
        try {
            kept = (login == null || login.admits(frame))
                    ? dispatch(listenerContext.decoder().decode(frame), frame)
                    : login.receive(frame);
        } finally {
            if (!kept)
                drop(frame);
        }
    }

    /** Returns whether the frame must be kept until the response is written. */
    private boolean dispatch(DecodedRequest decoded, ByteBuf frame) {
        return switch (decoded) {
            case DecodedRequest.Request request -> passOn(request, frame);
            case DecodedRequest.NodeStatus request -> passOn(request, frame);
            case DecodedRequest.UnservedApiVersions unserved -> respondUnserved(unserved, frame);
            case DecodedRequest.UnservedVersion unserved ->
                refuse(unserved.apiKey() + " version " + unserved.version());
            case DecodedRequest.UnknownApi unknown ->
                refuse("API key " + unknown.apiKey() + " version " + unknown.version());
        };
    }

    private boolean passOn(DecodedRequest.Request request, ByteBuf frame) {
        listenerContext.listener().onRequest(this, request,
                expectResponse(UnansweredRequest.OfKafka.of(frame, request, lastActiveNanos)));
        return true;
    }

    private boolean passOn(DecodedRequest.NodeStatus request, ByteBuf frame) {
        listenerContext.listener().onNodeStatus(this, request.body(),
                expectResponse(new UnansweredRequest.OfNodeStatus(frame, request.correlationId())));
        return true;
    }

    /** Adds a request to those without a response. Its frame is released after the response. */
    Responder<ApiMessage> expectResponse(UnansweredRequest request) {
        return new OrderedResponse(unanswered.add(request));
    }

    /** Responds to ApiVersions of a version that is not served; returns true, since the frame is kept. */
    boolean respondUnserved(DecodedRequest.UnservedApiVersions unserved, ByteBuf frame) {
        PendingRequest<UnansweredRequest> pendingRequest = unanswered
                .add(new UnansweredRequest.OfKafka(frame, ApiKeys.API_VERSIONS, (short) 0,
                        unserved.correlationId()));
        complete(pendingRequest, listenerContext.unservedApiVersions());
        return true;
    }

    private boolean refuse(String what) {
        close(CloseReason.NOT_SERVED, what);
        return false;
    }

    private void drop(ByteBuf frame) {
        listenerContext.memory().give(frame.readableBytes());
        frame.release();
    }

    // ---- responses

    /** Passes a response to the connection's shard. */
    private final class OrderedResponse implements Responder<ApiMessage> {
        private final PendingRequest<UnansweredRequest> pendingRequest;

        OrderedResponse(PendingRequest<UnansweredRequest> pendingRequest) {
            this.pendingRequest = pendingRequest;
        }

        @Override
        public void respond(ApiMessage response) {
            onShard(() -> complete(pendingRequest, response));
        }

        @Override
        public void respondNothing() {
            onShard(() -> complete(pendingRequest, null));
        }

        @Override
        public void closeConnection() {
            onShard(() -> {
                ClientConnection.this.close(CloseReason.NO_ANSWER,
                        pendingRequest.request().toString());
                complete(pendingRequest, null);
            });
        }
    }

    private void onShard(Runnable task) {
        shard.dispatch(task,
                () -> LOG.debug("Dropped a response to {}: its shard has stopped", channel.remoteAddress()));
    }

    private void complete(PendingRequest<UnansweredRequest> pendingRequest, @Nullable ApiMessage response) {
        if (closed) {
            discard(pendingRequest.request(), response);
            return;
        }
        unanswered.complete(pendingRequest, response, this::write);
        if (paused)
            regulate();
    }

    private void write(PendingRequest<UnansweredRequest> pendingRequest) {
        lastActiveNanos = listenerContext.clock().monotonicNanos();
        UnansweredRequest request = pendingRequest.request();
        ApiMessage response = pendingRequest.response();
        if (closed) {
            discard(request, response);
            return;
        }
        request.addTo(listenerContext.counters().requestsOf(shard), lastActiveNanos, response);
        try {
            if (response != null)
                unsent.add(request.encode(response, listenerContext.encoder()));
        } catch (IOException e) {
            LOG.error("Failed to read the records for {}", channel.remoteAddress(), e);
            close(CloseReason.NO_ANSWER, request.toString());
        } catch (RuntimeException e) {
            ResponseRegions.release(response);
            LOG.error("Failed to encode the response to {} of {}", request, channel.remoteAddress(), e);
            close(CloseReason.NO_ANSWER, request.toString());
        } finally {
            drop(request.frame());
        }
    }

    /** Releases a response that is not sent, and the frame of its request. */
    private void discard(UnansweredRequest request, @Nullable ApiMessage response) {
        ResponseRegions.release(response);
        drop(request.frame());
    }

    // ---- flow control

    /** Resumes or pauses reading, depending on pending requests, unsent responses and free memory. */
    private void regulate() {
        if (closed || isProcessing)
            return;
        if (paused && canTakeMore())
            processFrames();
        if (closed)
            return;
        boolean canRead = canTakeMore();
        boolean hasMemory = canRead && listenerContext.memory().mayRead(this, receiver.partialBytes() > 0);
        paused = !hasMemory;
        if (canRead && !hasMemory)
            listenerContext.memory().whenAvailable(this::regulateSoon);
        if (!canRead) {
            frameBeganNanos = 0;
            if (listenerContext.unsent().isExceeded())
                listenerContext.unsent().whenAvailable(this::regulateSoon);
        }
        channel.config().setAutoRead(!paused);
    }

    /** Handles no requests for a time, or until that is lifted; sends responses, and is not idle. On the shard. */
    public void muteFor(long ms, BooleanSupplier isLifted) {
        if (closed)
            return;
        mute.extendTo(ms, isLifted);
        regulate();
    }

    private void onUnmuted() {
        lastActiveNanos = listenerContext.clock().monotonicNanos();
        regulate();
    }

    /** Runs {@link #regulate} in a task of its own, since it may itself wake up waiting connections. */
    private void regulateSoon() {
        try {
            shard.execute(this::regulate);
        } catch (RejectedExecutionException stopping) {
            LOG.debug("{} was still waiting when its shard stopped", channel.remoteAddress());
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (unsent.isFlushDue() && !channel.isWritable())
            return;
        unsent.onWritabilityChanged();
        regulate();
    }

    /** Called when memory is short: closes the connection if it still has an incomplete frame. */
    private void onPartialFrameEviction() {
        if (closed || partial.bytes() == 0)
            partial.cancelClose();
        else
            close(CloseReason.SLOW_FRAME,
                    receiver.partialBytes() + " bytes of a request, and request memory is low");
    }

    /** Called when memory is short: closes the connection unless the client has read some responses meanwhile. */
    private void onUnsentEviction() {
        long before = unsent.bytes();
        unsent.recount();
        if (closed || before == 0 || unsent.bytes() != before)
            unsent.cancelClose();
        else
            close(CloseReason.NOT_READING, before + " bytes of responses, and request memory is low");
    }

    /** Checks periodically whether the connection is idle, or a frame takes too long to arrive. */
    private void scheduleTimeoutCheck() {
        timeoutCheck = shard.schedule(listenerContext.limits().checkMs(), () -> {
            if (closed)
                return;
            long now = listenerContext.clock().monotonicNanos();
            long idleMs = TimeUnit.NANOSECONDS.toMillis(now - lastActiveNanos);
            long frameMs = frameBeganNanos == 0 ? 0 : TimeUnit.NANOSECONDS.toMillis(now - frameBeganNanos);
            if (frameMs > listenerContext.limits().maxFrameMs())
                close(CloseReason.SLOW_FRAME,
                        receiver.partialBytes() + " bytes of a frame in " + frameMs + " ms");
            else if (listenerContext.limits().maxIdleMs() > 0 && idleMs > listenerContext.limits().maxIdleMs()
                    && unanswered.size() == 0 && !mute.isActive())
                close(CloseReason.IDLE, idleMs + " ms");
            else
                scheduleTimeoutCheck();
        });
    }

    // ---- closing

    /** Closes the connection; returns false if that was done before. */
    boolean close(CloseReason why, @Nullable String what) {
        if (closed)
            return false;
        LOG.debug("Closed the connection from {} to {}, {}: {}", channel.remoteAddress(), listenerName(),
                why, what);
        end();
        // After its memory has been released, for those who wait for the count.
        listenerContext.counters().closed(why);
        channel.close();
        return true;
    }

    private void end() {
        if (closed)
            return;
        closed = true;
        receiver.release();
        recount(0);
        unsent.end();
        mute.cancel();
        if (timeoutCheck != null)
            timeoutCheck.cancel();
        if (login != null)
            login.end();
        unanswered.end(pendingRequest -> discard(pendingRequest.request(), pendingRequest.response()));
        listenerContext.memory().returnPass(this);
        listenerContext.listener().onClosed(this);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (mute.isActive())
            handleReceived();
        end();
    }

    /** Handles the requests that waited for the end of the mute: a client that wants no response may disconnect. */
    private void handleReceived() {
        mute.cancel();
        for (ByteBuf frame = receiver.nextFrame(); frame != null; frame = receiver.nextFrame())
            receive(frame);
        mute.cancel();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof MalformedFrame || cause.getCause() instanceof MalformedFrame)
            close(CloseReason.MALFORMED, cause.getMessage());
        else {
            LOG.debug("Connection from {} failed: {}", channel.remoteAddress(), cause.toString());
            end();
            channel.close();
        }
    }

    @Override
    public String toString() {
        return "the connection of " + channel.remoteAddress() + " to " + listenerName();
    }
}
