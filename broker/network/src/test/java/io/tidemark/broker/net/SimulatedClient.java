package io.tidemark.broker.net;

import io.netty.channel.embedded.EmbeddedChannel;
import io.tidemark.broker.authentication.NodeAuthentication;
import io.tidemark.broker.net.affinity.MovePolicy;
import io.tidemark.broker.net.affinity.ShardAffinity;
import io.tidemark.broker.net.memory.FrameMemory;
import io.tidemark.broker.net.security.ConnectionSecurity;
import io.tidemark.broker.net.usage.UsageByUser;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.tls.NodeTls;
import io.tidemark.sim.SimulatedScheduler;
import java.io.IOException;
import java.util.List;

/** Creates connections for requests that a simulation passes directly to handlers. */
public final class SimulatedClient {
    private SimulatedClient() {}

    /** Returns a connection of which only the listener's name can be used. */
    @SuppressWarnings("NullAway")
    public static ClientConnection connection() {
        ListenerContext context = new ListenerContext("PLAINTEXT", SystemClock.INSTANCE,
                new NetLimits(1, 1, 0, 1, 30_000),
                new RequestMemory(new FrameMemory(1,
                        List.of(new SimulatedScheduler(1).process("broker").shard("shard")), List.of()), 1),
                new ClientMemoryLimit(1, 1), null, null, null,
                new NetCounters(new UsageByUser(0, SystemClock.INSTANCE)), null, plaintext());
        return new ClientConnection(new EmbeddedChannel(), null,
                new ShardAffinity(null, new MovePolicy(_ -> 0), SystemClock.INSTANCE), context, null);
    }

    @SuppressWarnings("NullAway")
    static ListenerSecurity plaintext() {
        NodeConfig config = NodeConfigs.of();
        try {
            return ListenerSecurity.of(config, config.listeners().ofClients().getFirst(),
                    new ConnectionSecurity(NodeTls.load(config),
                            NodeAuthentication.load(config, () -> ClusterImage.EMPTY.access(),
                                    SystemClock.INSTANCE),
                            Runnable::run, null));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
