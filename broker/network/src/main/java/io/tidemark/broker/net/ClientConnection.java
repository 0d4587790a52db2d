package io.tidemark.broker.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.Attribute;
import io.netty.util.AttributeKey;
import io.tidemark.broker.net.NetCounters.CloseReason;
import io.tidemark.broker.net.activity.ConnectionActivity;
import io.tidemark.broker.net.affinity.ConnectionShard;
import io.tidemark.broker.net.affinity.ShardAffinity;
import io.tidemark.broker.net.frame.FrameReceiver;
import io.tidemark.broker.net.frame.NoMemoryForFrame;
import io.tidemark.broker.net.security.ClientAudit;
import io.tidemark.broker.net.security.TlsFailure;
import io.tidemark.broker.net.usage.ConnectionUsage;
import io.tidemark.common.port.Shard;
import io.tidemark.common.sasl.LoginOrigin;
import io.tidemark.common.system.OutOfMemory;
import io.tidemark.common.wire.MalformedFrame;
import java.net.InetAddress;
import java.net.SocketAddress;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A client's connection: decides when to read from the socket and when to pass on the next frame, and closes its parts
 * together. Owned by its shard; what it tells about the client can be read on any thread.
 *
 * <pre>
 *   socket -> {@link FrameReceiver} -> {@link RequestDispatch} -> handler -> {@link ResponseOrder} -> {@link UnsentResponses} -> socket
 * </pre>
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed close closes the channel, which is handled.
public final class ClientConnection extends ChannelInboundHandlerAdapter implements OpenConnection {
    private static final Logger LOG = LoggerFactory.getLogger(ClientConnection.class);

    /** Only moves forward. While DRAINING, the socket is closed, and the frames that arrived before are handled. */
    private enum Phase {
        OPEN, DRAINING, CLOSED
    }

    private enum Flow {
        READING,
        /** Passes frames on; a response that is given meanwhile must not start that again. */
        PROCESSING,
        /** Waits for a response, for memory, or for the end of a mute or a hold. */
        PAUSED,
        /** Pauses after a long turn, so that the shard can serve other connections. Only its timer ends this. */
        YIELDING
    }

    private final Channel channel;
    private final ConnectionShard shard;
    private final ConnectionMoves moves;
    private final ListenerContext context;
    private final FrameReceiver receiver;
    private final ConnectionMemory memory;
    private final SocketDrain drain;
    private final UnsentResponses unsent;
    private final ResponseOrder responses;
    private final RequestDispatch requests;
    private final ConnectionMute mute;
    private final ConnectionTimeouts timeouts;
    private final ConnectionActivity activity;
    private final ConnectionUsage usage;
    private final ClientIdentity identity;
    private volatile Phase phase = Phase.OPEN;
    private volatile boolean isEvicted;
    private Flow flow = Flow.READING;
    private boolean isResumeScheduled;
    /** The number of {@link #hold holds} that have not ended. */
    private int holds;

    ClientConnection(Channel channel, Shard host, ShardAffinity affinity, ListenerContext context,
            FrameReceiver receiver) {
        this.channel = channel;
        this.context = context;
        this.receiver = receiver;
        identity = new ClientIdentity(channel, context.listenerName());
        usage = new ConnectionUsage(context.counters().users(), identity);
        shard = new ConnectionShard(channel, host);
        moves = new ConnectionMoves(this, affinity, context.counters());
        memory = new ConnectionMemory(this, receiver, context);
        drain = new SocketDrain(channel, shard, memory::isWriter);
        unsent = new UnsentResponses(this, channel, context);
        mute = new ConnectionMute(shard, context.clock(), this::onUnmuted);
        timeouts = new ConnectionTimeouts(this, context, receiver, memory);
        activity = new ConnectionActivity(identity, context.clock(), context.security().audit()::onRecords);
        responses = new ResponseOrder(this, context, unsent, timeouts);
        requests = new RequestDispatch(this, context, memory, responses);
    }

    /** Returns the name of the listener that accepted the connection, in capitals. */
    public String listenerName() {
        return context.listenerName();
    }

    /** Returns the shard that owns the connection. It stays valid when the connection moves to another thread. */
    public ConnectionShard shard() {
        return shard;
    }

    /** Notes that a shard has a part in the current request; the connection moves to the one that has most. On the shard. */
    public void uses(Shard ofPartitions) {
        moves.uses(ofPartitions);
    }

    ConnectionMoves moves() {
        return moves;
    }

    /** Whether a request waits for its response, or for the memory to be read. */
    boolean hasPendingRequests() {
        return responses.size() > 0 || !memory.mayRead();
    }

    /** As {@link ResponseOrder#isBehindOthers}. */
    public boolean isBehindOthers(int correlationId) {
        return responses.isBehindOthers(correlationId);
    }

    @Nullable
    SocketAddress socketAddress() {
        return channel.remoteAddress();
    }

    /** Returns the client's address, or the loopback address after the connection has closed. */
    @Override
    public InetAddress remoteAddress() {
        return identity.remoteAddress();
    }

    /** Returns the principal that the client is authenticated as; the anonymous one without authentication. */
    @Override
    public KafkaPrincipal principal() {
        return identity.principal();
    }

    @Override
    public String clientId() {
        return activity.clientId();
    }

    @Override
    public boolean isOpenedByBroker() {
        return identity.isBroker() || identity.isDelegated();
    }

    @Override
    public boolean isRevoked() {
        return requests.isRevoked();
    }

    public ClientIdentity identity() {
        return identity;
    }

    /** Sets the principal of all further requests, which a login or a certificate has proven. */
    void onAuthenticated(KafkaPrincipal client) {
        if (!identity.isDelegated())
            context.security().audit().onLogin(client, remoteAddress(), ClientAudit.KAFKA_LOGIN);
        identity.authenticated(client);
    }

    LoginOrigin origin() {
        return LoginOrigin.of(channel);
    }

    /** Called when the TLS handshake has succeeded, before any request. */
    void onEncrypted() {
        requests.identify();
        if (context.security().logins() == null)
            moves.onAuthenticated();
    }

    /** Whether another broker has opened the connection, as far as its requests have shown. On the shard. */
    public boolean isBroker() {
        return identity.isBroker();
    }

    /**
     * Notes that the client's retries would be stored again. From now on, {@link BytesInDoubt} limits the writes
     * that can fail after their append. Safe on any thread.
     */
    public void markAsNonIdempotent() {
        responses.limitWritesInDoubt();
    }

    /** Returns how long the current request has waited because the earlier ones were too large. On the shard. */
    public long heldMs() {
        return responses.heldMs();
    }

    public ConnectionActivity activity() {
        return activity;
    }

    public ConnectionUsage usage() {
        return usage;
    }

    /** Returns the place of a stage's state about this connection, which ends with it. */
    public <T> Attribute<T> attribute(AttributeKey<T> key) {
        return channel.attr(key);
    }

    // ---- reading

    @Override
    public void handlerAdded(ChannelHandlerContext unused) {
        drain.install();
    }

    @Override
    public void channelActive(ChannelHandlerContext unused) {
        identity.onConnected();
        activity.onOpened(context.counters().clientsOf(shard.host()));
        requests.start(receiver);
        timeouts.start(() -> hasPendingRequests() || mute.isActive());
    }

    @Override
    public void channelRead(ChannelHandlerContext unused, Object bytes) {
        if (isClosed()) {
            ((ByteBuf) bytes).release();
            return;
        }
        receiver.received((ByteBuf) bytes);
        processFrames();
        if (!canTakeMore() || !memory.mayRead())
            regulate();
    }

    /** Processes the received frames, up to the limits: one read can contain hundreds. */
    private void processFrames() {
        Flow next = flow;
        flow = Flow.PROCESSING;
        long startNanos = context.clock().monotonicNanos();
        try {
            ByteBuf frame;
            while (next != Flow.YIELDING && (frame = nextFrame()) != null) {
                dispatch(frame);
                if (mustYield(startNanos)) {
                    next = Flow.YIELDING;
                    // A timer, since the shard would run a task before it polls its sockets again.
                    shard.schedule(0, this::endYield);
                }
            }
            if (isSocketClosed() && holds == 0 && !receiver.hasFrame())
                end();
            memory.awaitRest();
        } catch (MalformedFrame e) {
            if (receiver.beginsWithTls())
                context.security().refuse(this, TlsFailure.UNEXPECTED);
            else
                requests.onMalformed(e.getMessage());
            close(CloseReason.MALFORMED, e.getMessage());
        } finally {
            flow = next;
        }
    }

    /** A writer that has disconnected sends all its pipelined requests again, so the handlers must know of that early. */
    private void dispatch(ByteBuf frame) {
        long nowNanos = timeouts.markActive();
        if (responses.size() > 0)
            drain.checkPeer(nowNanos);
        requests.receive(frame, nowNanos);
    }

    private @Nullable ByteBuf nextFrame() {
        responses.announceNext(receiver);
        return canTakeMore() && memory.reserveNext() ? receiver.nextFrame() : null;
    }

    private boolean mustYield(long startNanos) {
        return !isClosed() && holds == 0
                && context.clock().monotonicNanos() - startNanos >= NetLimits.LONG_TURN_NANOS
                && receiver.hasFrame();
    }

    private void endYield() {
        flow = Flow.PAUSED;
        regulate();
        if (phase == Phase.DRAINING && !mustDrain())
            end();
    }

    // ---- flow control

    /** A frame with a reservation is finished even if the connection is to pause, since others wait for its memory. */
    private boolean canTakeMore() {
        return !isClosed() && flow != Flow.YIELDING && holds == 0 && !shard.isMoving()
                && (memory.isAmidFrame() || canBeginFrame());
    }

    private boolean canBeginFrame() {
        return requests.canReceive()
                && (isDisconnected() || (!mute.isActive() && unsent.hasRoomFor(receiver.nextApiKey())));
    }

    /** Resumes or pauses reading, depending on pending requests, unsent responses and free memory. */
    void regulate() {
        isResumeScheduled = false;
        if (isClosed() || flow == Flow.PROCESSING || shard.isMoving())
            return;
        if (isSocketClosed() || (flow == Flow.PAUSED && canTakeMore()))
            processFrames();
        if (isSocketClosed())
            return;
        if (flow != Flow.YIELDING)
            flow = canTakeMore() && memory.mayRead() ? Flow.READING : Flow.PAUSED;
        if (flow != Flow.READING) {
            memory.resetPartialAge();
            if (unsent.isShortOfMemory())
                context.unsent().whenAvailable(this::regulateSoon);
        }
        channel.config().setAutoRead(flow == Flow.READING);
    }

    /** Runs {@link #regulate} in a task of its own, since it may itself wake up waiting connections. */
    void regulateSoon() {
        try {
            shard.execute(this::regulate);
        } catch (RejectedExecutionException stopping) {
            LOG.debug("{} was still waiting when its shard stopped", socketAddress());
        }
    }

    /**
     * Resumes a paused connection in a later task. The caller may be a partition in the middle of a write or of a change
     * of its role, which the next request must not enter.
     */
    void onRequestComplete() {
        if (isResumeScheduled || flow == Flow.PROCESSING || isClosed() || isReading())
            return;
        isResumeScheduled = true;
        regulateSoon();
    }

    private boolean isReading() {
        return flow == Flow.READING && !isSocketClosed();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext unused) {
        regulate();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext unused) {
        unsent.onWritabilityChanged();
    }

    /** Handles no requests for a time, or until that is lifted; sends responses, and is not idle. On the shard. */
    public void muteFor(long ms, BooleanSupplier isLifted) {
        if (isClosed())
            return;
        mute.extendTo(ms, isLifted);
        activity.onThrottled();
        usage.onDelayed(ms, isLifted);
        if (isReading())
            regulate();
    }

    /**
     * Handles no later request until the current one continues, so that handlers get them in order although a stage waits
     * for another thread. On the shard.
     *
     * @param next continues the request, unless the connection has been closed meanwhile
     * @return must be called once, on the shard
     */
    public <T> Consumer<T> hold(Responder<?> responder, Consumer<T> next) {
        holds++;
        return result -> {
            try {
                if (isClosed())
                    responder.closeConnection();
                else
                    next.accept(result);
            } catch (RuntimeException e) {
                LOG.error("Unexpected error handling a request from {}", this, e);
                responder.closeConnection();
            }
            holds--;
            onRequestComplete();
        };
    }

    /** Whether the handlers have been told that the connection has closed. On the shard. */
    public boolean isClosed() {
        return phase == Phase.CLOSED;
    }

    /** Whether no response can reach the client any more. Safe on any thread. */
    public boolean isDisconnected() {
        return isSocketClosed() || isEvicted || drain.hasPeerClosed();
    }

    /** Whether a {@link ClientEviction} has sent the client away. Safe on any thread. */
    boolean isEvicted() {
        return isEvicted;
    }

    void markAsEvicted() {
        isEvicted = true;
    }

    private boolean isSocketClosed() {
        return phase != Phase.OPEN;
    }

    private void onUnmuted() {
        timeouts.markActive();
        regulate();
    }

    /** Handles no request until the returned task runs, on the next host. */
    Runnable holdForMove() {
        holds++;
        return () -> {
            if (!channel.isActive()) // during the hold, so that the requests that have arrived are handled
                onDisconnected();
            holds--;
            regulate();
        };
    }

    void pauseForMove() {
        if (flow == Flow.READING)
            flow = Flow.PAUSED;
    }

    void resumeAfterMove() {
        shard.execute(channel.isActive() ? this::regulate : this::onDisconnected);
    }

    // ---- closing

    @Override
    public void disconnect() {
        shard.dispatch(() -> close(CloseReason.DISCONNECTED, null), () -> {});
    }

    /** Closes the connection; returns false if that was done before. */
    boolean close(CloseReason why, @Nullable String what) {
        if (isClosed())
            return false;
        LOG.debug("Closed the connection from {} to {}, {}: {}", socketAddress(), listenerName(), why, what);
        end();
        // After its memory has been released, for those who wait for the count.
        context.counters().closed(why);
        channel.close();
        return true;
    }

    private void end() {
        if (isClosed())
            return;
        phase = Phase.CLOSED;
        receiver.release();
        memory.end();
        unsent.end();
        mute.cancel();
        timeouts.cancel();
        requests.end();
        responses.end();
        activity.onClosed();
        context.listener().onClosed(this);
    }

    @Override
    public void channelInactive(ChannelHandlerContext unused) {
        shard.dispatch(this::onDisconnected, this::end);
    }

    private void onDisconnected() {
        if (phase == Phase.OPEN)
            phase = Phase.DRAINING;
        if (mustDrain())
            regulate();
        else
            end();
    }

    /** A client that wants no response may disconnect while its requests wait, even before its first write is seen. */
    private boolean mustDrain() {
        return memory.isWriter() || mute.isActive() || holds > 0 || flow == Flow.YIELDING;
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext unused, Throwable cause) {
        OutOfMemory.escalate(cause);
        if (cause instanceof MalformedFrame || cause.getCause() instanceof MalformedFrame)
            close(CloseReason.MALFORMED, cause.getMessage());
        else if (cause instanceof NoMemoryForFrame)
            close(CloseReason.NO_MEMORY, cause.getMessage());
        else {
            LOG.debug("Connection from {} failed: {}", socketAddress(), cause.toString());
            if (!mustDrain())
                end();
            channel.close();
        }
    }

    @Override
    public String toString() {
        return "the connection of " + socketAddress() + " to " + listenerName();
    }
}
