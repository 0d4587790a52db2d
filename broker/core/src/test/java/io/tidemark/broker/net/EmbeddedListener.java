package io.tidemark.broker.net;

import io.netty.buffer.Unpooled;
import io.tidemark.broker.net.memory.FrameMemory;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.common.wire.ResponseEncoder;
import io.tidemark.common.wire.ServedVersions;
import java.util.List;
import org.apache.kafka.common.message.ApiVersionsResponseData;

/** A plaintext listener for simulations: the product's connections, with their shared memory, on shards without threads. */
public final class EmbeddedListener {
    private static final long HEAP_BYTES = 1L << 30;
    private static final ListenerSecurity PLAINTEXT = SimulatedClient.plaintext();

    private final ListenerContext context;

    public EmbeddedListener(NodeConfig config, List<? extends Shard> shards, Clock clock,
            ServedVersions served,
            RequestListener requests) {
        NetLimits limits = NetLimits.of(config);
        context = new ListenerContext("PLAINTEXT", clock, limits,
                new RequestMemory(new FrameMemory(limits.requestMemoryBytes(), shards), HEAP_BYTES),
                new ClientMemoryLimit(NetLimits.MIN_UNSENT_BYTES, NetLimits.UNREAD_GRACE_MS),
                ClientNetwork.decoder(limits, served), new ResponseEncoder(Unpooled::buffer), requests,
                new NetCounters(), ApiVersionsResponseData::new, PLAINTEXT);
    }

    /** Opens a connection, which stays on this shard. Called there. */
    public EmbeddedSocket accept(Shard shard, EmbeddedSocket.RemoteEnd client) {
        return new EmbeddedSocket(shard, context, client);
    }

    public FrameMemory frameMemory() {
        return context.memory().frames();
    }
}
