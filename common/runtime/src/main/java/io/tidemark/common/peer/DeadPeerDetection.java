package io.tidemark.common.peer;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollSocketChannel;

/**
 * Sets the options of a TCP connection to another node so that the kernel closes it soon after the network or the other
 * machine failed, and a new one can be opened. By default TCP retransmits for a quarter of an hour, at growing
 * intervals: after a network failure of one minute a node would stay unreachable for another minute. A connection that
 * only waits for a response would never be closed.
 *
 * <p>The kernels exchange the probes, so a process that hangs or is busy keeps its connections while its receive buffer
 * has room. Systems other than Linux keep TCP's defaults.
 */
public final class DeadPeerDetection {
    /**
     * How long sent data may stay unacknowledged, in milliseconds: about three retransmissions. Connections that one
     * network failure has silenced would otherwise delay all writers during the next one.
     */
    static final int USER_TIMEOUT_MS = 1_500;

    /** Idle time before the first keepalive probe, and the interval of the next ones, in seconds. */
    static final int KEEPALIVE_IDLE_S = 3;
    static final int KEEPALIVE_INTERVAL_S = 1;

    /** On a slow path, this many round trips take the place of {@link #USER_TIMEOUT_MS}. */
    private static final int ROUND_TRIPS = 6;

    private DeadPeerDetection() {}

    /**
     * Returns how long sent data may stay unacknowledged on a path.
     *
     * @param roundTripMs the recent round-trip time to the peer, or 0
     * @param congestionMs the time to add for full queues, or 0
     */
    public static int timeoutMs(int roundTripMs, int congestionMs) {
        return Math.max(USER_TIMEOUT_MS + congestionMs, ROUND_TRIPS * roundTripMs);
    }

    /** Sets the options. It is called once the channel has connected, and again when its {@link #timeoutMs} has changed. */
    public static void enable(Channel channel, int timeoutMs) {
        if (!(channel instanceof EpollSocketChannel))
            return;
        channel.config().setOption(ChannelOption.SO_KEEPALIVE, true);
        channel.config().setOption(EpollChannelOption.TCP_KEEPIDLE, KEEPALIVE_IDLE_S);
        channel.config().setOption(EpollChannelOption.TCP_KEEPINTVL,
                KEEPALIVE_INTERVAL_S * timeoutMs / USER_TIMEOUT_MS);
        channel.config().setOption(EpollChannelOption.TCP_USER_TIMEOUT, timeoutMs);
    }
}
