package io.tidemark.broker.node;

import io.tidemark.broker.api.cluster.LogLevels;
import io.tidemark.broker.authentication.NodeAuthentication;
import io.tidemark.broker.net.ClientNetwork;
import io.tidemark.broker.net.affinity.ConnectionHosts;
import io.tidemark.broker.net.link.LinkSecurity;
import io.tidemark.broker.net.security.ConnectionSecurity;
import io.tidemark.broker.net.security.RefusalLog;
import io.tidemark.broker.placement.ShardPlacement;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.budget.MemoryBudgets;
import io.tidemark.common.budget.StateKind;
import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.peer.PeerNetwork;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.task.StopRequest;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SeededRandomness;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The services of a broker with an authorizer, which has no listeners and no controller. */
final class UnstartedServices {
    private final ShardGroup shards = ShardGroup.start(1, new FailingFaultHandler());
    private final LogStore store;
    private final BrokerServices services;

    UnstartedServices(Path root, ClusterImage image) throws Exception {
        NodeConfig config = config(root);
        NodeEnvironment environment = new NodeEnvironment(OsDisk.INSTANCE, SystemClock.INSTANCE,
                new SeededRandomness(1), new FailingFaultHandler(), LogLevels.NONE, "1.0", new StopRequest());
        ShardPlacement placement = new ShardPlacement(config.nodeId(), shards.size(), _ -> 0);
        store = BrokerLogs.open(config, environment, shards.all(), placement, MemoryBudgets.unlimited(),
                "cluster");
        MetadataCache images = new MetadataCache(config, null);
        images.set(image);
        ConnectionSecurity security = new ConnectionSecurity(BrokerTls.load(config, null).listeners(),
                NodeAuthentication.load(config, () -> images.get().access(), environment.clock()),
                Runnable::run, new RefusalLog(shards.shard(0), environment.clock()));
        services = new BrokerServices(
                new NodeContext(config, environment, shards, placement, shards.shard(0), store, Runnable::run,
                        Runnable::run,
                        images, (key, _, _, _, _, _) -> {
                            throw new AssertionError(key + " was forwarded");
                        }, BrokerTls.load(config, null),
                        security.authentication(),
                        LinkSecurity.none(new PeerNetwork(SystemClock.INSTANCE)), MemoryBudgets.unlimited(),
                        new BrokerPlugins(Optional.empty(), Optional.empty()), Optional::empty),
                (_, _, _) -> {},
                new ClientNetwork(config, new ConnectionHosts(shards), environment.clock(), security,
                        MemoryBudgets.unlimited().of(StateKind.CONNECTIONS)),
                () -> false, new BrokerService() {}, Optional.empty());
    }

    static NodeConfig config(Path root) throws Exception {
        Path file = Files.write(root.resolve("server.properties"),
                List.of("process.roles=broker", "node.id=1",
                        "listeners=PLAINTEXT://127.0.0.1:0", "controller.quorum.voters=9@127.0.0.1:9",
                        "controller.listener.names=CONTROLLER", "log.dirs=" + root.resolve("data"),
                        "super.users=User:root", "metrics.listener=127.0.0.1:9",
                        "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer"));
        return new ConfigLoader(OsDisk.INSTANCE, root).load(file).config();
    }

    BrokerServices get() {
        return services;
    }

    void close() throws InterruptedException {
        shards.close(1_000);
        store.close();
    }
}
