package io.tidemark.controller.raft;

import io.tidemark.common.config.Voter;
import io.tidemark.common.peer.PeerNetwork;
import io.tidemark.common.port.Disk;
import io.tidemark.common.system.BoundedPool;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.controller.identity.ControllerAddresses;
import io.tidemark.controller.rpc.AcceptAllCallServer;
import io.tidemark.controller.rpc.PeerLogins;
import io.tidemark.controller.rpc.RaftRpcServer;
import io.tidemark.controller.rpc.RpcCallServer;
import io.tidemark.controller.rpc.RpcCounters;
import io.tidemark.controller.rpc.RpcTransport;
import io.tidemark.controller.rpc.TlsTransition;
import io.tidemark.controller.storage.SegmentLogStorage;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.sim.FailingFaultHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A member of a quorum in the test's process, with a {@link TinyController} as its listener. */
final class RaftMember implements AutoCloseable {
    static final LogConfig SMALL_SEGMENTS = SegmentLogStorage.DEFAULT_CONFIG
            .with(new LogConfig.Rolling(4096, Long.MAX_VALUE, 0, 1 << 20, 512));

    private static final long PATIENCE_MS = 10_000;

    final FailingFaultHandler faults = new FailingFaultHandler();
    final ShardGroup shards = ShardGroup.start(2, faults);
    final TinyController controller = new TinyController(shards.shard(0));
    private final BoundedPool workers = new BoundedPool("raft-worker", 2, 10_000, faults);
    private final BoundedPool snapshots = new BoundedPool("raft-snapshot", 2, 16, faults);
    private final RaftRpcServer port;
    private boolean isCutOff;
    private final RaftNode node;

    RaftMember(Path directory, Voter self, List<Voter> voters, long bytesBetweenSnapshots)
            throws IOException, RaftRefused {
        this(directory, self, voters, new RaftSettings.Elections(300, 300, 150), bytesBetweenSnapshots);
    }

    /** @param voters the first voters of the quorum; empty when this one is added later */
    RaftMember(Path directory, Voter self, List<Voter> voters, RaftSettings.Elections elections,
            long bytesBetweenSnapshots) throws IOException, RaftRefused {
        this(directory, self, voters, elections, bytesBetweenSnapshots, OsDisk.INSTANCE, self.port());
    }

    /** @param bindPort the port that it listens on; 0 for any */
    RaftMember(Path directory, Voter self, List<Voter> voters, RaftSettings.Elections elections,
            long bytesBetweenSnapshots, Disk disk, int bindPort) throws IOException, RaftRefused {
        RaftRuntime.prepare();
        RpcTransport transport = new RpcTransport(shards.shard(1).eventLoop(), workers, workers,
                new PeerNetwork(SystemClock.INSTANCE),
                RpcCallServer.TYPES, null, PeerLogins.NONE, AcceptAllCallServer.handshakeOf(self.nodeId()),
                new RpcCounters(), TlsTransition.REQUIRED);
        port = new RaftRpcServer(new InetSocketAddress(self.host(), bindPort), transport, snapshots);
        new RpcCallServer(shards.shard(0), new AcceptAllCallServer(self.nodeId())).serveOn(port);
        if (!port.init(null))
            throw new IOException("no port " + self);
        LogEnvironment log = new LogEnvironment(disk, SystemClock.INSTANCE,
                SystemRandomness.INSTANCE, faults, 16);
        RaftSettings settings = new RaftSettings(self,
                directory.resolve(SegmentLogStorage.DIRECTORY_NAME), elections,
                new RaftSettings.Sending(2_000, 1 << 20, 1 << 20), bytesBetweenSnapshots,
                SMALL_SEGMENTS);
        node = new RaftNode(settings,
                new RaftEnvironment(shards.shard(0), transport, port, new ControllerAddresses(self, voters),
                        snapshots, faults, log));
        controller.use(node.quorum());
        try {
            node.start(voters, controller);
        } catch (IOException | RaftRefused | RuntimeException e) {
            closeRest();
            faults.assertNothingBroken();
            throw e;
        }
    }

    int boundPort() {
        return port.boundPort();
    }

    RaftNode node() {
        return node;
    }

    /** Ends its network like the end of a process: its connections close, and its port refuses new ones. */
    void cutOff() throws InterruptedException {
        isCutOff = true;
        // Without a quiet period, Netty may end the event loop before it has closed the connections.
        shards.shard(1).eventLoop().shutdownGracefully(1, PATIENCE_MS, TimeUnit.MILLISECONDS).await();
    }

    /** Does nothing after {@link #cutOff}: without its network the node would report errors everywhere. */
    @Override
    public void close() {
        if (isCutOff)
            return;
        node.close();
        closeRest();
    }

    private void closeRest() {
        port.shutdown();
        try {
            workers.close(PATIENCE_MS);
            snapshots.close(PATIENCE_MS);
            shards.close(PATIENCE_MS);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
