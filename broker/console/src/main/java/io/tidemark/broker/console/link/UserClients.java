package io.tidemark.broker.console.link;

import io.tidemark.broker.http.LinkEnvironment;
import io.tidemark.broker.net.DelegatedUser;
import io.tidemark.broker.net.link.LinkPool;
import io.tidemark.broker.net.link.LinkPool.LinkTarget;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.status.Delegation;
import io.tidemark.common.system.ShardGroup;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.utils.Utils;

/** Creates clients of this node's cluster that act as a user of the console. Safe on any thread that may block. */
public final class UserClients {
    private static final int CALL_TIMEOUT_MS = 10_000;
    private static final int FETCH_BYTES = 64 << 10;
    private static final int CLOSE_TIMEOUT_MS = 1_000;
    private static final int MAX_IDLE_LINKS = 256;

    private final LinkEnvironment node;
    private final ResponseLimit limit;
    private final ShardGroup loops;
    private final LinkPool pool;

    public UserClients(LinkEnvironment node, int maxResponseBytes) {
        this.node = node;
        limit = new ResponseLimit(maxResponseBytes);
        loops = ShardGroup.start("console-link", 1, node.faults());
        pool = new LinkPool(loops.shard(0), (broker, listener) -> node.dial(loops.shard(0), broker, listener),
                LinkPool.UNLIMITED, MAX_IDLE_LINKS, _ -> {});
    }

    /** Returns this broker, with its address for other brokers. */
    public Node self() {
        return node.brokers().get().filter(each -> each.id() == node.config().nodeId()).findFirst()
                .orElseThrow(() -> new LinkRefusal("This broker is not registered"));
    }

    /** Returns a new client, which the caller must close. */
    public ClusterClient connect(DelegatedUser user) {
        Delegation delegation = user.encode(node.settings().get());
        LinkTransport transport = new LinkTransport(self(), user.principal(),
                () -> new LinkSelector(loops.shard(0), pool, address -> find(address, delegation), limit));
        Map<String, Object> settings = settings(transport.self());
        return ClusterClient.over(transport, transport.admin(settings), settings);
    }

    /** A link logs in as this node, so it may lead only to a registered broker. */
    private Optional<LinkTarget> find(InetSocketAddress address, Delegation user) {
        return node.brokers().get()
                .filter(each -> each.host().equals(address.getHostString())
                        && each.port() == address.getPort())
                .findFirst().map(each -> new LinkTarget(each.id(), user));
    }

    private Map<String, Object> settings(Node self) {
        return Map.ofEntries(
                Map.entry(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG,
                        Utils.formatAddress(self.host(), self.port())),
                Map.entry(CommonClientConfigs.METRIC_REPORTER_CLASSES_CONFIG, ""),
                Map.entry(CommonClientConfigs.ENABLE_METRICS_PUSH_CONFIG, false),
                Map.entry(CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG, LinkTransport.REQUEST_TIMEOUT_MS),
                Map.entry(CommonClientConfigs.DEFAULT_API_TIMEOUT_MS_CONFIG, CALL_TIMEOUT_MS),
                Map.entry(ProducerConfig.MAX_BLOCK_MS_CONFIG, CALL_TIMEOUT_MS),
                Map.entry(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, CALL_TIMEOUT_MS),
                Map.entry(ProducerConfig.BUFFER_MEMORY_CONFIG, limit.maxBytes()),
                Map.entry(ConsumerConfig.FETCH_MAX_BYTES_CONFIG, FETCH_BYTES),
                Map.entry(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false));
    }

    public void close() throws InterruptedException {
        loops.close(CLOSE_TIMEOUT_MS);
    }
}
