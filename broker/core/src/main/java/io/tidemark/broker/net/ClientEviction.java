package io.tidemark.broker.net;

import io.netty.channel.Channel;
import io.netty.channel.nio.AbstractNioChannel;
import io.netty.channel.unix.Socket;
import io.netty.channel.unix.UnixChannel;
import io.netty.util.AttributeKey;
import io.tidemark.broker.net.affinity.ConnectionHosts;
import io.tidemark.broker.net.affinity.ConnectionShard;
import io.tidemark.common.port.EventLoopShard;
import java.io.IOException;
import java.nio.channels.NotYetConnectedException;
import java.nio.channels.SocketChannel;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the connections that may wait for a stuck shard, without its help. Their clients then look for the new leaders, which
 * they would otherwise do only after their timeouts.
 *
 * @param isStuck is asked on the calling thread
 * @param keepsAsyncWriters whether the connections with {@link #ASYNC_WRITER} stay open
 */
public record ClientEviction(Predicate<EventLoopShard> isStuck, boolean keepsAsyncWriters) {
    /** Set on a writer with acks 0 or 1, or with an old client. Such clients often do not send a record again. */
    public static final AttributeKey<Boolean> ASYNC_WRITER = AttributeKey.valueOf("asyncWriter");

    /** Keeps further evictions from filling the queue of the stuck shard. */
    private static final AttributeKey<Boolean> EVICTED = AttributeKey.valueOf("evicted");
    private static final Logger LOG = LoggerFactory.getLogger(ClientEviction.class);

    void apply(Channel channel, ConnectionHosts hosts) {
        if (keepsAsyncWriters && channel.hasAttr(ASYNC_WRITER))
            return;
        EventLoopShard host = hosts.of(channel.eventLoop());
        if (hosts.isStandby(host)) {
            closeIfWaiting(channel);
            return;
        }
        if (channel.attr(EVICTED).getAndSet(true) != null)
            return;
        if (isStuck.test(host))
            shutDownOutput(channel);
        ConnectionShard.close(channel);
    }

    /** Some clients exit if they lose the connection over which they bootstrap. */
    private static void closeIfWaiting(Channel channel) {
        ClientConnection connection = channel.pipeline().get(ClientConnection.class);
        if (connection == null)
            return;
        connection.shard().dispatch(() -> {
            if (connection.hasPendingRequests())
                ConnectionShard.close(channel);
        }, () -> {});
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
