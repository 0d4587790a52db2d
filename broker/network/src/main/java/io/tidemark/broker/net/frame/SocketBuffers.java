package io.tidemark.broker.net.frame;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelOption;
import io.tidemark.common.config.ConfigSource;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.ListenerKeys;
import io.tidemark.common.config.key.ReplicationKeys;
import org.jspecify.annotations.Nullable;

/**
 * The sizes of a connection's buffers in the kernel. Null leaves a size to the kernel, which grows it with the link. A
 * fixed size turns that off, so the defaults of Kafka's keys are not applied.
 */
public record SocketBuffers(@Nullable Integer sendBytes, @Nullable Integer receiveBytes) {
    public static final SocketBuffers AUTOMATIC = new SocketBuffers(null, null);

    /** Returns the sizes for the connections that a broker accepts. */
    public static SocketBuffers ofListeners(NodeConfig config) {
        return new SocketBuffers(explicitSize(config, ListenerKeys.SOCKET_SEND_BUFFER_BYTES),
                explicitSize(config, ListenerKeys.SOCKET_RECEIVE_BUFFER_BYTES));
    }

    /** Returns the sizes for the connections over which a broker fetches from leaders. */
    public static SocketBuffers ofFollowers(NodeConfig config) {
        return new SocketBuffers(null,
                explicitSize(config, ReplicationKeys.REPLICA_SOCKET_RECEIVE_BUFFER_BYTES));
    }

    private static @Nullable Integer explicitSize(NodeConfig config, ConfigKey<Integer> key) {
        int bytes = config.get(key);
        return config.source(key) == ConfigSource.DEFAULT_CONFIG || bytes < 0 ? null : bytes;
    }

    /** Sets the sizes of a connection that is not established yet. */
    public Bootstrap applyTo(Bootstrap client) {
        return client.option(ChannelOption.SO_SNDBUF, sendBytes).option(ChannelOption.SO_RCVBUF,
                receiveBytes);
    }

    /** Connections inherit the receive buffer from the listening socket, since TCP's handshake depends on its size. */
    public ServerBootstrap applyTo(ServerBootstrap server) {
        return server.childOption(ChannelOption.SO_SNDBUF, sendBytes).option(ChannelOption.SO_RCVBUF,
                receiveBytes);
    }
}
