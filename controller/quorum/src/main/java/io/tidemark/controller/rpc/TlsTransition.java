package io.tidemark.controller.rpc;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ListenerKeys;
import io.tidemark.common.tls.ListenerTls;
import java.util.List;
import java.util.Locale;

/**
 * How strictly the controllers' listener requires TLS where it is configured. A running cluster adopts TLS in three
 * rolling restarts, one for each value from the last to the first: two nodes whose values are adjacent can always
 * connect to each other.
 */
public enum TlsTransition {
    /** All connections have TLS. */
    REQUIRED,

    /** The node connects with TLS, and accepts connections without. */
    PREFERRED,

    /** The node connects without TLS, and accepts connections with TLS. */
    ACCEPTED;

    /** The first byte of a TLS handshake. A frame begins with another one, since its length is limited. */
    private static final int TLS_HANDSHAKE = 22;

    public static TlsTransition of(NodeConfig config) {
        return valueOf(config.get(ListenerKeys.CONTROLLER_LISTENER_TLS).toUpperCase(Locale.ROOT));
    }

    /** Creates the first handler of an inbound connection, which runs the handshake on the channel's event loop. */
    ChannelHandler serverHandler(ListenerTls tls, Channel channel) {
        return this == REQUIRED ? tls.newServerHandler(channel, channel.eventLoop()) : new OptionalTls(tls);
    }

    /** Decrypts a connection that begins with a TLS handshake, and leaves others as they are. */
    private static final class OptionalTls extends ByteToMessageDecoder {
        private final ListenerTls tls;

        OptionalTls(ListenerTls tls) {
            this.tls = tls;
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
            if (in.getUnsignedByte(in.readerIndex()) == TLS_HANDSHAKE)
                context.pipeline().addAfter(context.name(), null,
                        REQUIRED.serverHandler(tls, context.channel()));
            context.pipeline().remove(this);
        }
    }
}
