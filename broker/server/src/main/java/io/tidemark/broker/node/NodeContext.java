package io.tidemark.broker.node;

import io.tidemark.broker.api.Forwarding;
import io.tidemark.broker.authentication.NodeAuthentication;
import io.tidemark.broker.http.LinkEnvironment;
import io.tidemark.broker.net.frame.SocketBuffers;
import io.tidemark.broker.net.link.BrokerConnector;
import io.tidemark.broker.net.link.LinkSecurity;
import io.tidemark.broker.placement.ShardPlacement;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.budget.MemoryBudgets;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.record.Listener;
import io.tidemark.common.system.EventLoopShard;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.replication.directory.LogStore;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.Node;

/**
 * The parts of a node that its broker's own services are built from; features get a {@link BrokerContext}. Thread-safe.
 *
 * @param shards own the partitions and the connections of clients
 * @param placement which shard owns a partition
 * @param metadataShard applies the metadata, and owns what belongs to no partition
 * @param store the open logs
 * @param io threads that may block
 * @param lookups threads that resolve host names
 * @param images the newest metadata
 * @param tls the key and trust stores
 * @param authentication of clients
 * @param linkSecurity secures the connections to other brokers
 * @param controllerStart returns why the controller of this node is not ready yet
 */
record NodeContext(NodeConfig config, NodeEnvironment environment, ShardGroup shards,
        ShardPlacement placement,
        EventLoopShard metadataShard, LogStore store,
        Executor io, Executor lookups, MetadataCache images, Forwarding forwarding, BrokerTls tls,
        NodeAuthentication authentication, LinkSecurity linkSecurity, MemoryBudgets budgets,
        BrokerPlugins plugins, Supplier<Optional<String>> controllerStart) {

    /** Returns what opens a shard's connections to other brokers. */
    BrokerConnector connector(EventLoopShard shard, SocketBuffers buffers) {
        return BrokerConnector.of(shard, lookups, linkSecurity, buffers, () -> images.get().clusterId());
    }

    /**
     * Returns the address of another broker: its listener with the name of this broker's own one between brokers, so
     * that {@code inter.broker.listener.name} can be changed on one broker after the other. Without one of that name,
     * it is the first listener that the broker registers with, if that speaks the same protocol.
     */
    Optional<Listener> address(int brokerId) {
        BrokerImage broker = images.get().brokers().broker(brokerId);
        if (broker == null)
            return Optional.empty();
        String name = config.listeners().interBroker();
        Optional<Listener> named = broker.listeners().stream().filter(each -> each.getName().equals(name))
                .findFirst();
        return named.or(() -> broker.listeners().stream().findFirst().filter(this::isOfOwnProtocol));
    }

    LinkEnvironment userLinks() {
        return new LinkEnvironment(config, () -> images.settings().broker(), () -> images.get().clusterId(),
                this::brokers, lookups, linkSecurity, environment.clock(), environment.faults());
    }

    private Stream<Node> brokers() {
        return images.get().brokers().all().stream().sorted(Comparator.comparing(BrokerImage::isFenced))
                .flatMap(each -> address(each.id()).map(at -> new Node(each.id(), at.getHost(), at.getPort()))
                        .stream());
    }

    private boolean isOfOwnProtocol(Listener other) {
        return other.getSecurityProtocol().equals(config.listeners().interBrokerProtocol().name);
    }
}
