package io.tidemark.common.admin.cluster;

import io.tidemark.common.system.BoundedPool;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeFeaturesOptions;
import org.apache.kafka.common.Node;

/**
 * Chooses a bootstrap server that works. A node with a stuck shard still accepts connections, and Kafka's admin client
 * may wait for it until its request fails, although other servers would respond.
 */
final class ResponsiveServer {
    /** Further servers are not asked. */
    static final int MAX_SERVERS = 8;

    /** After this time the admin client is left to choose a broker itself. */
    private static final int CONNECT_TIMEOUT_MS = 3_000;

    private ResponsiveServer() {}

    /**
     * Asks the servers at once, and returns the first that is ready, or else any that has responded, with its broker's id.
     *
     * @param ask blocks for a limited time
     */
    static Optional<Node> among(List<Node> servers, Function<Node, NodeStatusResult> ask)
            throws InterruptedException {
        BoundedPool pool = new BoundedPool("bootstrap", MAX_SERVERS, MAX_SERVERS, IllegalStateException::new);
        CompletionService<NodeStatusResult> results = new ExecutorCompletionService<>(pool);
        IdentityHashMap<Future<NodeStatusResult>, Node> pending = new IdentityHashMap<>();
        servers.stream().limit(MAX_SERVERS)
                .forEach(each -> pending.put(results.submit(() -> ask.apply(each)), each));
        Node chosen = null;
        try {
            while (!pending.isEmpty()) {
                Future<NodeStatusResult> result = results.take();
                Node server = Objects.requireNonNull(pending.remove(result));
                if (result.state() == Future.State.SUCCESS
                        && result.resultNow() instanceof NodeStatusResult.Answered answered) {
                    chosen = new Node(answered.status().getNodeId(), server.host(), server.port());
                    if (answered.status().getReady())
                        break;
                }
            }
            return Optional.ofNullable(chosen);
        } finally {
            pool.close(0);
        }
    }

    /**
     * Makes an admin client connect to a chosen broker before any other. It prefers open connections, but would leave
     * that to its bootstrap server for one to any broker of the metadata.
     */
    static void connect(Admin admin, Node broker) {
        if (broker.id() >= 0)
            admin.describeFeatures(
                    new DescribeFeaturesOptions().nodeId(broker.id()).timeoutMs(CONNECT_TIMEOUT_MS))
                    .featureMetadata().toCompletionStage().toCompletableFuture().exceptionally(_ -> null)
                    .join();
    }
}
