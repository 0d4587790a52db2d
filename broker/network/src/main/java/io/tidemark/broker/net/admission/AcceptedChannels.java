package io.tidemark.broker.net.admission;

import io.netty.bootstrap.ServerBootstrapConfig;
import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.tidemark.broker.net.affinity.ConnectionHosts;
import io.tidemark.common.port.Shard;
import io.tidemark.common.system.EventLoopShard;
import io.tidemark.common.task.PacedExecutor;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the connections that a listener has accepted to their hosts. Netty would bind each to an event loop at once. Here
 * it belongs to the first host that takes it, so one that waits for a stuck shard can still go to another. A host
 * takes a few at a time, so that those which it has already get their turns. Safe on any thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed registration closes the channel.
public final class AcceptedChannels extends ChannelInboundHandlerAdapter {
    /** With this many untaken connections, further ones wait in the kernel's backlog. */
    public static final int MAX_UNTAKEN = 1_024;

    private static final long RECHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final Logger LOG = LoggerFactory.getLogger(AcceptedChannels.class);

    private final String listener;
    private final ConnectionHosts hosts;
    private final ServerBootstrapConfig config;
    private final Map<Shard, Executor> queues = new ConcurrentHashMap<>();
    private final Set<Channel> untaken = ConcurrentHashMap.newKeySet();

    /** The number of pauses that have not ended; accepting resumes after the last one. */
    private final AtomicInteger pauses = new AtomicInteger();

    /** @param config has the options and the handler of each connection */
    public AcceptedChannels(String listener, ConnectionHosts hosts, ServerBootstrapConfig config) {
        this.listener = listener;
        this.hosts = hosts;
        this.config = config;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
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
        if (untaken.size() >= MAX_UNTAKEN)
            pause(context.channel(), RECHECK_NANOS);
    }

    /** Accepts no connections for a time, and then until there is room for them. */
    public void pause(Channel listening, long nanos) {
        pauses.incrementAndGet();
        listening.config().setAutoRead(false);
        listening.eventLoop().schedule(() -> {
            if (untaken.size() >= MAX_UNTAKEN)
                pause(listening, RECHECK_NANOS);
            if (pauses.decrementAndGet() == 0)
                listening.config().setAutoRead(true);
        }, nanos, TimeUnit.NANOSECONDS);
    }

    public int untakenCount() {
        return untaken.size();
    }

    /** Offers the connections that no host has taken yet to another one. */
    public void offerAgain() {
        untaken.forEach(this::offer);
    }

    private void offer(Channel channel) {
        EventLoopShard host = hosts.next(listener);
        try {
            queues.computeIfAbsent(host, PacedExecutor::new).execute(() -> {
                if (untaken.remove(channel))
                    host.eventLoop().register(channel);
            });
        } catch (RejectedExecutionException stopping) {
            closeIfUntaken(channel);
        }
    }

    public void closeUntaken() {
        untaken.forEach(this::closeIfUntaken);
    }

    private void closeIfUntaken(Channel channel) {
        if (untaken.remove(channel))
            channel.unsafe().closeForcibly();
    }
}
