package io.tidemark.broker.net;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.net.NetCounters.CloseReason;
import io.tidemark.broker.net.frame.FrameReceiver;
import io.tidemark.common.port.Clock;
import java.util.concurrent.TimeUnit;

/**
 * One connection's part of the {@link RequestMemory}: the frames of its requests until they are answered, and the frame
 * that is still arriving. Owned by the connection's shard.
 */
final class ConnectionMemory {
    private final ClientConnection connection;
    private final FrameReceiver receiver;
    private final RequestMemory memory;
    private final Clock clock;

    /** The bytes of the incomplete frame that are counted. */
    private final ClientMemoryLimit.Share partial;

    /** When the incomplete frame began to arrive; 0 if there is none, or the broker does not read. */
    private long partialSinceNanos;

    ConnectionMemory(ClientConnection connection, FrameReceiver receiver, ListenerContext context) {
        this.connection = connection;
        this.receiver = receiver;
        memory = context.memory();
        clock = context.clock();
        partial = memory.partialFrames().share(() -> connection.shard().dispatch(this::evict, () -> {}));
    }

    /** Counts a frame that is complete now, until {@link #release}. */
    void take(ByteBuf frame) {
        partialSinceNanos = 0;
        memory.take(frame.readableBytes());
        forgetPartial();
    }

    void release(ByteBuf frame) {
        memory.give(frame.readableBytes());
        frame.release();
    }

    /** Counts the incomplete frame, unless it fits the first buffer that every connection may have. */
    void countPartial() {
        int bytes = receiver.partialBytes();
        if (bytes == 0)
            partialSinceNanos = 0;
        else if (partialSinceNanos == 0)
            partialSinceNanos = clock.monotonicNanos();
        setPartial(bytes > FrameReceiver.FIRST_BUFFER_BYTES ? bytes : 0);
    }

    /** Stops counting the incomplete frame: it is complete, or the connection has closed. */
    void forgetPartial() {
        setPartial(0);
        memory.returnPass(this);
    }

    private void setPartial(long bytes) {
        long before = partial.bytes();
        if (bytes == before)
            return;
        long nowNanos = clock.monotonicNanos();
        partial.set(bytes, nowNanos);
        if (bytes > before) {
            memory.take(bytes - before);
            memory.partialFrames().closeStalled(connection.shard(), nowNanos);
        } else
            memory.give(before - bytes);
    }

    /** Returns whether there is memory for another read from the socket. */
    boolean mayRead() {
        return memory.mayRead(this, receiver.partialBytes() > 0);
    }

    /** Returns how long the incomplete frame has been arriving; 0 if there is none. */
    long partialAgeMs(long nowNanos) {
        return partialSinceNanos == 0 ? 0 : TimeUnit.NANOSECONDS.toMillis(nowNanos - partialSinceNanos);
    }

    /** Resets the age of the incomplete frame: a client is not slow while the broker does not read. */
    void resetPartialAge() {
        partialSinceNanos = 0;
    }

    /** Called when memory is short: closes the connection if it still has an incomplete frame. */
    private void evict() {
        if (partial.bytes() == 0)
            partial.cancelClose();
        else
            connection.close(CloseReason.SLOW_FRAME,
                    receiver.partialBytes() + " bytes of a request, and request memory is low");
    }
}
