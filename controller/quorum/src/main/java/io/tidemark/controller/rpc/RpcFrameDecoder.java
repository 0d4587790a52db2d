package io.tidemark.controller.rpc;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.codec.TooLongFrameException;
import io.tidemark.controller.rpc.RpcCounters.Refusal;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Splits the bytes of an inbound connection into frames. Before the hello a frame may be no longer than a hello; the
 * bytes of incomplete frames are limited over all connections; and a frame must be complete within {@value
 * #FRAME_TIMEOUT_MS} ms. On the event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A check that is cancelled belongs to a closed channel.
final class RpcFrameDecoder extends LengthFieldBasedFrameDecoder {
    /** The maximum length of a frame before the hello, which may contain a Kerberos ticket. */
    static final int MAX_HELLO_BYTES = 16 << 10;

    /** The time limit from a frame's first byte to its last: 10 MiB at 2 Mbit/s. */
    static final int FRAME_TIMEOUT_MS = 45_000;

    private final PartialFrames partialFrames;
    private boolean greeted;
    private int countedBytes;
    private long frames;
    private boolean checkScheduled;

    RpcFrameDecoder(PartialFrames partialFrames) {
        super(RpcTransport.MAX_FRAME_BYTES, 0, RpcFrame.LENGTH_BYTES, 0, RpcFrame.LENGTH_BYTES);
        this.partialFrames = partialFrames;
    }

    /** Called when the peer's hello was accepted: from now on frames may have the full length. */
    void onHelloAccepted() {
        greeted = true;
    }

    @Override
    protected @Nullable Object decode(ChannelHandlerContext context, ByteBuf in) throws Exception {
        if (!greeted && in.readableBytes() >= RpcFrame.LENGTH_BYTES) {
            int length = in.getInt(in.readerIndex());
            if (length > MAX_HELLO_BYTES) {
                in.skipBytes(in.readableBytes());
                throw new TooLongFrameException("a frame of " + length + " bytes before a hello");
            }
        }
        Object frame = super.decode(context, in);
        if (frame != null)
            frames++;
        return frame;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) throws Exception {
        super.channelRead(context, bytes);
        int incomplete = context.isRemoved() ? 0 : actualReadableBytes();
        boolean fits = partialFrames.add(incomplete - countedBytes);
        countedBytes = incomplete;
        if (!fits)
            throw new RefusedFrame(Refusal.OVERLOADED,
                    "more than " + PartialFrames.MAX_BYTES + " bytes of incomplete frames");
        if (incomplete > 0 && !checkScheduled)
            scheduleCheck(context);
    }

    private void scheduleCheck(ChannelHandlerContext context) {
        checkScheduled = true;
        long framesBefore = frames;
        context.executor().schedule(() -> {
            checkScheduled = false;
            if (countedBytes == 0 || context.isRemoved())
                return;
            if (frames == framesBefore)
                context.fireExceptionCaught(new RefusedFrame(Refusal.MALFORMED,
                        "a frame is incomplete after " + FRAME_TIMEOUT_MS + " ms"));
            else
                scheduleCheck(context);
        }, FRAME_TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext context) {
        partialFrames.add(-countedBytes);
        countedBytes = 0;
    }
}
