package io.tidemark.broker.net.admission;

import io.netty.bootstrap.ServerBootstrapConfig;
import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.tidemark.broker.net.affinity.ConnectionHosts;
import io.tidemark.common.port.EventLoopShard;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the connections that a listener has accepted to their hosts. Netty would bind each to an event loop at once. Here
 * it belongs to the first host that takes it, so one that waits for a stuck shard can still go to another. Safe on any thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed registration closes the channel.
public final class AcceptedChannels extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(AcceptedChannels.class);

    private final ConnectionHosts hosts;
    private final ServerBootstrapConfig config;
    /** The hosts' queues bound it. */
    private final Set<Channel> untaken = ConcurrentHashMap.newKeySet();

    /** @param config has the options and the handler of each connection */
    public AcceptedChannels(ConnectionHosts hosts, ServerBootstrapConfig config) {
        this.hosts = hosts;
        this.config = config;
    }

    @Override
    public void channelRead(ChannelHandlerContext unused, Object accepted) {
        Channel channel = (Channel) accepted;
        try {
            channel.config().setOptions(config.childOptions());
        } catch (ChannelException e) {
            // Some systems refuse options once the client has reset the connection.
            LOG.debug("Failed to set the options of {}: {}", channel, e.toString());
        }
        channel.pipeline().addLast(config.childHandler());
        untaken.add(channel);
        offer(channel);
    }

    /** Offers the connections that no host has taken yet to another one. */
    public void offerAgain() {
        untaken.forEach(this::offer);
    }

    private void offer(Channel channel) {
        EventLoopShard host = hosts.next();
        host.dispatch(() -> {
            if (untaken.remove(channel))
                host.eventLoop().register(channel);
        }, () -> {
            if (untaken.remove(channel))
                channel.unsafe().closeForcibly();
        });
    }
}
