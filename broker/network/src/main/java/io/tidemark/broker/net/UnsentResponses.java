package io.tidemark.broker.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.tidemark.broker.net.NetCounters.CloseReason;
import io.tidemark.broker.net.frame.FrameReceiver;
import io.tidemark.common.port.Shard;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.wire.OutgoingFrame;
import io.tidemark.common.wire.SendPart;
import java.io.IOException;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The responses of one connection that are not sent yet. Those of one turn of the event loop are flushed together,
 * and the bytes that the client does not read are counted. Owned by the connection's shard.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the channel, which is handled.
final class UnsentResponses {
    private static final Logger LOG = LoggerFactory.getLogger(UnsentResponses.class);

    /**
     * The requests that do not wait for other clients to read: their responses are small, and sessions or transactions
     * end without them. The beginning of a frame is read too, to learn its key.
     */
    private static final Set<Integer> URGENT_KEYS = Stream.concat(
            Stream.of(FrameReceiver.NO_API_KEY, (int) NodeStatusApi.KEY),
            Stream.of(ApiKeys.API_VERSIONS, ApiKeys.SASL_HANDSHAKE, ApiKeys.SASL_AUTHENTICATE,
                    ApiKeys.PRODUCE,
                    ApiKeys.HEARTBEAT, ApiKeys.CONSUMER_GROUP_HEARTBEAT, ApiKeys.SHARE_GROUP_HEARTBEAT,
                    ApiKeys.STREAMS_GROUP_HEARTBEAT, ApiKeys.OFFSET_COMMIT, ApiKeys.END_TXN,
                    ApiKeys.WRITE_TXN_MARKERS).map(key -> (int) key.id))
            .collect(Collectors.toUnmodifiableSet());

    private final ClientConnection connection;
    private final Channel channel;
    private final Shard shard;
    private final ListenerContext context;
    private final ClientMemoryLimit.Share held;
    private final WaitingResponses queued;
    private final Runnable flush = this::flush;
    private boolean isFlushDue;
    private boolean isEnded;

    /** Whether any response had file regions. */
    private boolean hadRecords;

    UnsentResponses(ClientConnection connection, Channel channel, ListenerContext context) {
        this.connection = connection;
        this.channel = channel;
        this.context = context;
        shard = connection.shard();
        queued = new WaitingResponses(connection, channel, context, this::onPieceDone);
        held = context.unsent().share(connection.identity()::user,
                () -> shard.dispatch(this::evict, () -> {}));
    }

    /**
     * Writes a response, which is flushed at the end of the turn.
     *
     * @throws IOException if its records cannot be read; the response is released
     */
    void add(OutgoingFrame frame) throws IOException {
        // The connection learns of a closed channel only in a later task. A failed write would close a socket that
        // still has requests.
        if (!channel.isOpen() || connection.isDisconnected()) {
            frame.release();
            return;
        }
        flushSoon();
        if (frame instanceof OutgoingFrame.Whole(ByteBuf buffer) && queued.isEmpty()) {
            channel.write(buffer, channel.voidPromise());
        } else if (GatheredResponse.shouldCopy(frame) && isRead()) {
            ByteBuf all = GatheredResponse.copy(frame, channel.alloc());
            removeKernelLimit();
            channel.write(all, channel.voidPromise());
        } else if (hasRecords(frame)) {
            if (!context.security().isEncrypted())
                removeKernelLimit();
            queued.add(frame);
        } else if (!queued.isEmpty()) {
            queued.add(frame);
        } else {
            for (SendPart part : frame.parts())
                channel.write(((SendPart.Bytes) part).buffer(), channel.voidPromise());
        }
        // At once, since one append can complete the fetches of thousands of connections in this turn.
        recount();
    }

    private static boolean hasRecords(OutgoingFrame frame) {
        return frame.parts().size() > 1
                && frame.parts().stream().anyMatch(SendPart.Records.class::isInstance);
    }

    /**
     * Returns whether the client has read everything so far, and there is memory for a response that it may not read.
     */
    private boolean isRead() {
        ChannelOutboundBuffer waiting = channel.unsafe().outboundBuffer();
        return waiting != null && waiting.totalPendingWriteBytes() == 0 && !context.unsent().isHalfUsed()
                && queued.isEmpty();
    }

    /**
     * Removes the kernel's buffer limit for connections that get file regions
     * ({@link NetLimits#UNSENT_IN_KERNEL_BYTES}).
     */
    private void removeKernelLimit() {
        if (!hadRecords && channel instanceof EpollSocketChannel socket)
            socket.config().setTcpNotSentLowAt(0);
        hadRecords = true;
    }

    private void flushSoon() {
        if (isFlushDue)
            return;
        isFlushDue = true;
        shard.execute(flush);
    }

    private void flush() {
        boolean wasWaiting = queued.isFull();
        if (!lacksMemoryForPiece())
            writePiece();
        isFlushDue = false;
        channel.flush();
        recount();
        if (!channel.isWritable() || (wasWaiting && isWritable()))
            connection.regulate();
        continueSoon();
    }

    private void writePiece() {
        try {
            queued.writePiece();
        } catch (IOException e) {
            LOG.error("Failed to read the records for {}", channel.remoteAddress(), e);
            queued.release();
            channel.pipeline().fireExceptionCaught(e);
        }
    }

    /**
     * Writes the next piece of waiting responses, if the socket has taken those before, others had their turn, and there
     * is memory for it.
     */
    private void continueSoon() {
        if (isFlushDue || !queued.isReady())
            return;
        isFlushDue = true;
        if (lacksMemoryForPiece())
            context.unsent().whenAvailable(() -> shard.dispatch(this::flushNextTurn, () -> {}));
        else
            flushNextTurn();
    }

    private boolean lacksMemoryForPiece() {
        return context.security().isEncrypted() && isShortOfMemory();
    }

    private void onPieceDone() {
        if (isFlushDue || isEnded || !channel.isOpen())
            return;
        flushSoon();
        connection.regulateSoon();
    }

    private void flushNextTurn() {
        // A timer, since the shard would run a task before it polls its sockets again.
        shard.schedule(0, flush);
    }

    /** Returns whether the socket can take more responses. */
    boolean isWritable() {
        return channel.isWritable() && !queued.isFull();
    }

    /** Returns whether the connection waits until other clients have read their responses. Brokers never do. */
    boolean isShortOfMemory() {
        return context.unsent().isExceeded() && !connection.isBroker();
    }

    /**
     * Returns whether there is memory for the response to a request.
     *
     * @param apiKey as {@link FrameReceiver#nextApiKey}
     */
    boolean hasRoomFor(int apiKey) {
        return isWritable() && (!isShortOfMemory() || (held.bytes() == 0 && URGENT_KEYS.contains(apiKey)));
    }

    /** Called when {@link Channel#isWritable} has changed. */
    void onWritabilityChanged() {
        // The flush at the end of this turn may make it writable again, and regulates if it does not.
        if (isFlushDue && !channel.isWritable())
            return;
        recount();
        continueSoon();
        connection.regulate();
    }

    /** Updates the number of unsent bytes, without those that every connection may have. */
    private void recount() {
        ChannelOutboundBuffer waiting = isEnded ? null : channel.unsafe().outboundBuffer();
        long now = waiting == null ? 0
                : waiting.totalPendingWriteBytes() + queued.bytesInMemory();
        long before = held.bytes();
        if (now <= NetLimits.FREE_UNSENT_BYTES && before == 0)
            return;
        long nowNanos = context.clock().monotonicNanos();
        held.set(now > NetLimits.FREE_UNSENT_BYTES ? now : 0, nowNanos);
        if (now > before)
            context.unsent().closeStalled(shard, nowNanos);
    }

    /** Called when memory is short: closes the connection unless the client has read some responses meanwhile. */
    private void evict() {
        long before = held.bytes();
        recount();
        if (before == 0 || held.bytes() != before) {
            held.cancelClose();
            // The limit may be exceeded again, and then no connection writes what would start the next check.
            shard.execute(() -> context.unsent().closeStalled(shard, context.clock().monotonicNanos()));
            return;
        }
        connection.close(CloseReason.NOT_READING, before + " bytes of responses, and request memory is low");
        // Past the handler of TLS, which would keep the responses for seconds while it tries to send close_notify.
        ChannelHandlerContext tls = channel.pipeline().context(SslHandler.class);
        if (tls != null)
            tls.close();
    }

    /** Stops counting, since the connection has closed. */
    void end() {
        isEnded = true;
        queued.release();
        recount();
    }
}
