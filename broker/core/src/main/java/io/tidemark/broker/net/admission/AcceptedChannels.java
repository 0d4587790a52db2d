package io.tidemark.broker.net.admission;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.channel.nio.AbstractNioChannel;
import io.netty.channel.unix.Socket;
import io.netty.channel.unix.UnixChannel;
import io.netty.util.AttributeKey;
import io.tidemark.broker.net.affinity.ConnectionShard;
import java.io.IOException;
import java.nio.channels.NotYetConnectedException;
import java.nio.channels.SocketChannel;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connections that a listener has accepted, including those that their shard has not seen yet. It can end them without
 * the help of their shards. Owned by the listener's acceptor, except for {@link #resume}.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed close closes the channel, which is handled.
public final class AcceptedChannels extends ChannelInboundHandlerAdapter {
    /** Set on a writer with acks 0 or 1, or with an old client. Such clients often do not send a record again. */
    public static final AttributeKey<Boolean> ASYNC_WRITER = AttributeKey.valueOf("asyncWriter");

    private static final Logger LOG = LoggerFactory.getLogger(AcceptedChannels.class);

    /** Which new connections are accepted. */
    private enum Admission {
        ALL, SCREENED, NONE
    }

    private final FirstRequestScreen screen = new FirstRequestScreen();
    private final Set<Channel> open = ConcurrentHashMap.newKeySet();
    private volatile Admission admission = Admission.ALL;

    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        Channel channel = (Channel) accepted;
        if (admission == Admission.SCREENED)
            screen.screen(channel, context.executor(), passed -> admit(context, passed));
        else
            admit(context, channel);
    }

    private void admit(ChannelHandlerContext context, Channel channel) {
        if (admission == Admission.NONE) {
            channel.unsafe().closeForcibly();
            return;
        }
        context.fireChannelRead(channel);
        open.add(channel);
        channel.closeFuture().addListener(_ -> open.remove(channel));
    }

    /**
     * Ends the connections, and each new one until {@link #resume}.
     *
     * @param keepsAsyncWriters whether those with {@link #ASYNC_WRITER} stay open, and new ones that pass the
     *     {@link FirstRequestScreen}
     */
    public void suspend(Predicate<EventLoop> isStuck, boolean keepsAsyncWriters) {
        admission = keepsAsyncWriters ? Admission.SCREENED : Admission.NONE;
        for (Channel each : open) {
            if (keepsAsyncWriters && each.hasAttr(ASYNC_WRITER))
                continue;
            if (isStuck.test(each.eventLoop()))
                shutDownOutput(each);
            ConnectionShard.close(each);
        }
    }

    public void resume() {
        admission = Admission.ALL;
    }

    /** Sends the client the end of the stream. The descriptor stays valid until the shard continues and closes it. */
    private static void shutDownOutput(Channel channel) {
        try {
            if (channel instanceof UnixChannel unix && unix.fd() instanceof Socket socket)
                socket.shutdown(/* read= */ false, /* write= */ true);
            else if (channel instanceof AbstractNioChannel nio
                    && nio.unsafe().ch() instanceof SocketChannel socket)
                socket.shutdownOutput();
        } catch (IOException | NotYetConnectedException e) {
            // Netty reports a connection that the client has reset as not yet connected.
            LOG.debug("Failed to shut down {}: {}", channel, e.toString());
        }
    }
}
