package io.tidemark.broker.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.util.AsciiString;
import java.io.IOException;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Decodes requests only while its connection is ready for them. Pipelined requests therefore wait as bytes, and all but
 * one read of them in the kernel. Owned by the event loop.
 */
final class PausableRequestDecoder extends HttpRequestDecoder {
    private final Channel channel;
    private final IntPredicate hasRoomFor;
    private boolean isPaused;
    private boolean isDecoding;
    private boolean isDiscarding;
    private int headers;

    PausableRequestDecoder(Channel channel, IntPredicate hasRoomFor) {
        super(new HttpDecoderConfig().setMaxInitialLineLength(HttpLimits.MAX_LINE_BYTES)
                .setMaxHeaderSize(HttpLimits.MAX_HEADER_BYTES).setMaxChunkSize(HttpLimits.CHUNK_BYTES));
        this.channel = channel;
        this.hasRoomFor = hasRoomFor;
        setDiscardAfterReads(1);
    }

    /** Stops decoding. After the head of a request without a body, its end still follows. */
    void pause() {
        isPaused = true;
    }

    /** Decodes on, first what has arrived meanwhile: through the pipeline, which handles the exceptions. */
    void resume() {
        isPaused = false;
        channel.config().setAutoRead(true);
        if (!isDecoding && actualReadableBytes() > 0)
            channel.pipeline().fireUserEventTriggered(this);
    }

    /** Drops all further input. */
    void discard() {
        isDiscarding = true;
        resume();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
        if (event instanceof PausableRequestDecoder)
            channelRead(context, Unpooled.EMPTY_BUFFER);
        else
            super.userEventTriggered(context, event);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object input) throws Exception {
        isDecoding = true;
        try {
            super.channelRead(context, input);
        } finally {
            isDecoding = false;
        }
        if (actualReadableBytes() == 0)
            return;
        if (!hasRoomFor.test(actualReadableBytes()))
            throw new IOException("no direct memory is left for the input");
        channel.config().setAutoRead(!isPaused);
    }

    /** Netty would read on as long as no message results. */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) throws Exception {
        if (!isPaused)
            super.channelReadComplete(context);
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf input, List<Object> out) throws Exception {
        if (isDiscarding)
            input.skipBytes(input.readableBytes());
        else if (!isPaused)
            super.decode(context, input, out);
    }

    @Override
    protected HttpMessage createMessage(String[] line) throws Exception {
        headers = 0;
        return super.createMessage(line);
    }

    /** Netty limits only the bytes of headers, and a short one takes fifty times as much heap. */
    @Override
    protected AsciiString splitHeaderName(byte[] line, int start, int length) {
        if (++headers > HttpLimits.MAX_HEADERS)
            throw new TooLongHttpHeaderException();
        return super.splitHeaderName(line, start, length);
    }
}
