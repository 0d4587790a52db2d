package io.tidemark.controller.rpc;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;

/** Counts the bytes of one connection in both directions, without those of TLS. On the event loop. */
final class ChannelMeter extends ChannelDuplexHandler {
    private final RpcCounters counters;

    ChannelMeter(RpcCounters counters) {
        this.counters = counters;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof ByteBuf bytes)
            counters.received(bytes.readableBytes());
        context.fireChannelRead(message);
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // The promise belongs to the caller.
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (message instanceof ByteBuf bytes)
            counters.sent(bytes.readableBytes());
        context.write(message, promise);
    }
}
