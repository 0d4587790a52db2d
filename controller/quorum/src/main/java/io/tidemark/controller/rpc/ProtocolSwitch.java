package io.tidemark.controller.rpc;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Tells tools from nodes by the first frame of a connection, and moves a tool's connection to the {@link ToolServer},
 * and a node's to the controller's event loop.
 * Frames of both protocols begin with their length. In Kafka's the API key follows, which is at first that of
 * ApiVersions or SaslHandshake; in a node's {@link RpcFrame} these two bytes are 0. On the connection's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed close also closes the channel.
final class ProtocolSwitch extends ByteToMessageDecoder {
    private final EventLoop ofNodes;
    private final Supplier<Optional<ToolServer>> tools;
    private final Runnable onMove;
    private boolean isDecided;

    /**
     * @param tools returns empty while no tools are served
     * @param onMove runs when the connection turns out to be a tool's
     */
    ProtocolSwitch(EventLoop ofNodes, Supplier<Optional<ToolServer>> tools, Runnable onMove) {
        this.ofNodes = ofNodes;
        this.tools = tools;
        this.onMove = onMove;
    }

    /** Consumes nothing: the bytes go to the next handler when this one is removed. */
    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (isDecided || in.readableBytes() < RpcFrame.LENGTH_BYTES)
            return;
        int length = in.getInt(in.readerIndex());
        boolean isPlausible = length >= Short.BYTES && length <= RpcFrameDecoder.MAX_HELLO_BYTES;
        if (isPlausible && in.readableBytes() < RpcFrame.LENGTH_BYTES + Short.BYTES)
            return;
        isDecided = true;
        if (isPlausible && isFirstKey(in.getShort(in.readerIndex() + RpcFrame.LENGTH_BYTES)))
            tools.get().ifPresentOrElse(server -> passTo(server, context), context::close);
        else if (ofNodes.inEventLoop())
            context.pipeline().remove(this);
        else
            move(context, ofNodes, channel -> channel.config().setAutoRead(true));
    }

    private static boolean isFirstKey(short key) {
        return key == ApiKeys.API_VERSIONS.id || key == ApiKeys.SASL_HANDSHAKE.id;
    }

    private void passTo(ToolServer server, ChannelHandlerContext context) {
        while (!equals(context.pipeline().last()))
            context.pipeline().removeLast();
        onMove.run();
        move(context, server.eventLoop(), server::serve);
    }

    /** A channel whose registration has failed is closed already. */
    private void move(ChannelHandlerContext context, EventLoop target, Consumer<SocketChannel> onArrival) {
        SocketChannel channel = (SocketChannel) context.channel();
        channel.config().setAutoRead(false);
        ChannelPromise registered = new DefaultChannelPromise(channel, ImmediateEventExecutor.INSTANCE)
                .addListener(registration -> {
                    if (!registration.isSuccess() || !channel.isActive())
                        return;
                    onArrival.accept(channel);
                    context.pipeline().remove(this);
                });
        // In a further task, so that those which Netty has queued for the channel run before it leaves.
        channel.deregister().addListener(_ -> channel.eventLoop().execute(() -> target.register(registered)));
    }
}
