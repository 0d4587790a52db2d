package io.tidemark.broker.net;

import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.socket.SocketChannel;
import io.tidemark.broker.net.admission.ConnectionLimits;
import io.tidemark.broker.net.admission.ConnectionQuota;
import io.tidemark.broker.net.affinity.ConnectionHosts;
import io.tidemark.broker.net.security.ConnectionSecurity;
import io.tidemark.broker.net.usage.UsageByUser;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.config.Listener;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.port.Clock;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.common.wire.ResponseEncoder;
import io.tidemark.common.wire.ServedVersions;
import java.io.IOException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.message.ApiVersionsResponseData;

/**
 * The connections of Kafka's tools, which a controller's port has accepted. Their limits are fixed and low, since they
 * share the node's memory with the quorum.
 */
public final class ToolNetwork {
    public static final int MAX_CONNECTIONS = 128;

    /** Room for the reassignment of 100,000 partitions. */
    public static final int MAX_FRAME_BYTES = 4 << 20;

    private static final long REQUEST_MEMORY_BYTES = 16 << 20;

    private final NodeConfig config;
    private final ConnectionHosts hosts;
    private final Clock clock;
    private final ListenerSecurity security;
    private final ClientListener connections;

    /** @throws IOException if a setting cannot be used, with a sentence for the operator */
    public ToolNetwork(NodeConfig config, Listener listener, ShardGroup shards, Clock clock,
            ConnectionSecurity security) throws IOException {
        this.config = config;
        this.clock = clock;
        this.security = ListenerSecurity.of(config, listener, security);
        hosts = new ConnectionHosts(shards);
        connections = new ClientListener(listener, hosts,
                new ConnectionQuota(ConnectionLimits.fixed(MAX_CONNECTIONS),
                        ClientNetwork.newAddressQuotas(config, clock), MemoryBudget.unlimited(), clock));
    }

    /** Returns what takes over a connection, on one of the shards. The parameters are those of {@link ClientNetwork#accept}. */
    public Consumer<SocketChannel> acceptor(ServedVersions served, RequestListener requests,
            Supplier<ApiVersionsResponseData> unserved) {
        NetLimits node = NetLimits.of(config);
        NetLimits limits = new NetLimits(Math.min(node.maxFrameBytes(), MAX_FRAME_BYTES),
                Math.min(node.requestMemoryBytes(), REQUEST_MEMORY_BYTES), node.maxIdleMs(),
                node.maxFrameMs(), node.maxLoginMs());
        ListenerContext context = new ListenerContext(connections.listener().name(), clock, limits,
                new RequestMemory(limits.requestMemoryBytes(), Runtime.getRuntime().maxMemory(), hosts),
                new ClientMemoryLimit(NetLimits.MIN_UNSENT_BYTES, NetLimits.UNREAD_GRACE_MS),
                ClientNetwork.decoder(limits, served), new ResponseEncoder(PooledByteBufAllocator.DEFAULT),
                requests,
                new NetCounters(new UsageByUser(0, clock)), unserved, security);
        return channel -> connections.takeOver(channel, context);
    }
}
