package io.tidemark.broker.net;

import io.netty.channel.Channel;
import io.netty.channel.nio.AbstractNioChannel;
import io.tidemark.broker.net.affinity.ConnectionShard;
import io.tidemark.common.port.Shard;
import java.io.IOException;
import java.nio.channels.NotYetConnectedException;
import java.nio.channels.SocketChannel;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the connections that may wait for a stuck shard, without its help. Their clients then look for the new leaders, which
 * they would otherwise do only after their timeouts. Only the output is shut down, since the socket may hold records with
 * acks=0, which no client sends again.
 *
 * @param isStuck is asked on the calling thread
 * @param maxDrainMs how long the rest of an evicted connection may be read, if its client does not close it
 */
public record ClientEviction(Predicate<Shard> isStuck, int maxDrainMs) {
    private static final int MAX_DRAIN_MS = 30_000;
    private static final Logger LOG = LoggerFactory.getLogger(ClientEviction.class);

    public ClientEviction(Predicate<Shard> isStuck) {
        this(isStuck, MAX_DRAIN_MS);
    }

    /** @param isShard tells the shards from the hosts without partitions */
    void apply(Channel channel, Predicate<Shard> isShard) {
        ClientConnection connection = channel.pipeline().get(ClientConnection.class);
        if (connection == null || connection.isEvicted())
            return;
        Shard host = connection.shard().host();
        if (isStuck.test(host)) {
            evict(connection, channel);
            return;
        }
        connection.shard().dispatch(() -> {
            // Some clients exit if they lose the connection over which they bootstrap.
            if (isShard.test(host) || connection.hasPendingRequests())
                evict(connection, channel);
        }, () -> {});
    }

    /** On the connection's shard, or while that is stuck: otherwise it could close the descriptor meanwhile. */
    private void evict(ClientConnection connection, Channel channel) {
        connection.markAsEvicted();
        shutDownOutput(channel);
        connection.shard().dispatch(
                () -> connection.shard().schedule(maxDrainMs, () -> ConnectionShard.close(channel)),
                () -> {});
    }

    /** Sends the client the end of the stream. */
    private static void shutDownOutput(Channel channel) {
        KernelSocket kernel = KernelSocket.of(channel);
        try {
            if (kernel != null)
                kernel.sendEnd();
            else if (channel instanceof AbstractNioChannel nio
                    && nio.unsafe().ch() instanceof SocketChannel socket)
                socket.shutdownOutput();
        } catch (IOException | NotYetConnectedException e) {
            // Netty reports a connection that the client has reset as not yet connected.
            LOG.debug("Failed to shut down {}: {}", channel, e.toString());
        }
    }
}
