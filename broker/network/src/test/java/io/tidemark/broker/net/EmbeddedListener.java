package io.tidemark.broker.net;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.tidemark.broker.net.memory.FrameMemory;
import io.tidemark.broker.net.usage.UsageByUser;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.common.wire.ResponseEncoder;
import io.tidemark.common.wire.ServedVersions;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.message.ApiVersionsResponseData;

/** A plaintext listener for simulations: the product's connections, with their shared memory, on shards without threads. */
public final class EmbeddedListener {
    private static final long HEAP_BYTES = 1L << 30;
    private static final ListenerSecurity PLAINTEXT = SimulatedClient.plaintext();

    private final List<? extends Shard> shards;
    private final ListenerContext context;
    private final Set<Channel> channels = new LinkedHashSet<>();

    public EmbeddedListener(NodeConfig config, List<? extends Shard> shards, Clock clock,
            ServedVersions served,
            RequestListener requests) {
        this(config, shards, List.of(), clock, served, requests);
    }

    /** @param otherHosts serve connections, but have no partitions */
    public EmbeddedListener(NodeConfig config, List<? extends Shard> shards, List<? extends Shard> otherHosts,
            Clock clock, ServedVersions served, RequestListener requests) {
        this.shards = shards;
        NetLimits limits = NetLimits.of(config);
        context = new ListenerContext("PLAINTEXT", clock, limits,
                new RequestMemory(new FrameMemory(limits.requestMemoryBytes(), shards, otherHosts),
                        HEAP_BYTES),
                new ClientMemoryLimit(NetLimits.MIN_UNSENT_BYTES, NetLimits.UNREAD_GRACE_MS),
                ClientNetwork.decoder(limits, served), new ResponseEncoder(Unpooled::buffer), requests,
                new NetCounters(new UsageByUser(0, clock)), ApiVersionsResponseData::new, PLAINTEXT);
    }

    /** Opens a connection, which stays on this shard. Called there. */
    public EmbeddedSocket accept(Shard shard, EmbeddedSocket.RemoteEnd client) {
        EmbeddedSocket socket = new EmbeddedSocket(shard, context, client);
        channels.add(socket.channel());
        var _ = socket.channel().closeFuture().addListener(_ -> channels.remove(socket.channel()));
        return socket;
    }

    public void evict(ClientEviction eviction) {
        List.copyOf(channels).forEach(each -> eviction.apply(each, shards::contains));
    }

    public FrameMemory frameMemory() {
        return context.memory().frames();
    }
}
