package io.tidemark.controller.rpc;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelPromise;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Tells tools from nodes by the first frame of a connection, and moves a tool's connection to the {@link ToolServer}.
 * Frames of both protocols begin with their length. In Kafka's the API key follows, which is at first that of
 * ApiVersions or SaslHandshake; in a node's {@link RpcFrame} these two bytes are 0. On the connection's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed close also closes the channel.
final class ProtocolSwitch extends ByteToMessageDecoder {
    private final Supplier<Optional<ToolServer>> tools;
    private final Runnable onMove;
    private boolean isTool;

    /**
     * @param tools returns empty while no tools are served
     * @param onMove runs when the connection leaves the port's event loop
     */
    ProtocolSwitch(Supplier<Optional<ToolServer>> tools, Runnable onMove) {
        this.tools = tools;
        this.onMove = onMove;
    }

    /** Consumes nothing: the bytes go to the next handler when this one is removed. */
    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (isTool || in.readableBytes() < RpcFrame.LENGTH_BYTES)
            return;
        int length = in.getInt(in.readerIndex());
        boolean isPlausible = length >= Short.BYTES && length <= RpcFrameDecoder.MAX_HELLO_BYTES;
        if (isPlausible && in.readableBytes() < RpcFrame.LENGTH_BYTES + Short.BYTES)
            return;
        isTool = isPlausible && isFirstKey(in.getShort(in.readerIndex() + RpcFrame.LENGTH_BYTES));
        if (isTool)
            tools.get().ifPresentOrElse(server -> move(context, server), context::close);
        else
            context.pipeline().remove(this);
    }

    private static boolean isFirstKey(short key) {
        return key == ApiKeys.API_VERSIONS.id || key == ApiKeys.SASL_HANDSHAKE.id;
    }

    private void move(ChannelHandlerContext context, ToolServer server) {
        SocketChannel channel = (SocketChannel) context.channel();
        channel.config().setAutoRead(false);
        while (!equals(context.pipeline().last()))
            context.pipeline().removeLast();
        onMove.run();
        ChannelPromise registered = new DefaultChannelPromise(channel, ImmediateEventExecutor.INSTANCE)
                .addListener(result -> onMoved(context, server, result));
        channel.deregister().addListener(_ -> server.eventLoop().register(registered));
    }

    /** A channel whose registration has failed is closed already. */
    private void onMoved(ChannelHandlerContext context, ToolServer server, Future<?> registration) {
        if (!registration.isSuccess() || !context.channel().isActive())
            return;
        server.serve((SocketChannel) context.channel());
        context.pipeline().remove(this);
    }
}
