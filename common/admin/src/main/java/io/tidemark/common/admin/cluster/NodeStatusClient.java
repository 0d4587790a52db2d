package io.tidemark.common.admin.cluster;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.NodeStatusResult.NotAnswered;
import io.tidemark.common.admin.cluster.NodeStatusResult.Reason;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.NodeStatusResponse;
import io.tidemark.common.system.BoundedPool;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.utils.Time;

/**
 * Asks nodes for their status, many at once. Each node has a connection of its own, with the security settings of the
 * other clients, so a node that does not respond delays no other. Owned by one thread, which it blocks.
 */
public final class NodeStatusClient {
    /** The maximum number of nodes in one call. */
    public static final int MAX_NODES = 1_000;

    private static final int MAX_CONNECTIONS = 64;

    /** Added to the time of all connections, for looking up host names: that has no timeout of its own. */
    private static final long LOOKUP_TIMEOUT_MS = 1_000;

    private final ClientTransport transport;
    private final AdminClientConfig config;
    private final Time time = Time.SYSTEM;

    NodeStatusClient(ClientTransport transport, Map<String, Object> settings) {
        this.transport = transport;
        config = new AdminClientConfig(settings);
    }

    /**
     * Sends the request to each node.
     *
     * @param nodes at most {@link #MAX_NODES}; their host and port are used
     * @param timeout for each node, from the first attempt to connect
     * @return one result for each node, in the order of the nodes
     * @throws CommandException if the user has no right to what is requested, or the nodes cannot be asked
     */
    public Map<Node, NodeStatusResult> ask(Collection<Node> nodes, NodeStatusRequest request,
            Duration timeout)
            throws CommandException {
        Map<Node, NodeStatusRequest> requests = new LinkedHashMap<>();
        nodes.forEach(node -> requests.put(node, request));
        return ask(requests, timeout);
    }

    /** The same with another request for each node. */
    public Map<Node, NodeStatusResult> ask(Map<Node, NodeStatusRequest> requests, Duration timeout)
            throws CommandException {
        if (requests.size() > MAX_NODES)
            throw new CommandException("Requested the status of " + requests.size() + " nodes, but at most "
                    + MAX_NODES + " can be queried at once");
        BoundedPool pool = new BoundedPool("node-status", MAX_CONNECTIONS, MAX_NODES,
                IllegalStateException::new);
        Map<Node, CompletableFuture<NodeStatusResult>> pending = new LinkedHashMap<>();
        requests.forEach((node, request) -> pending.put(node, CompletableFuture
                .supplyAsync(() -> new NodeStatusExchange(transport, config, timeout).ask(node, request),
                        pool)));
        int rounds = (pending.size() + MAX_CONNECTIONS - 1) / MAX_CONNECTIONS;
        long deadlineMs = time.hiResClockMs() + rounds * timeout.toMillis() + LOOKUP_TIMEOUT_MS;
        Map<Node, NodeStatusResult> results = new LinkedHashMap<>();
        try {
            for (Map.Entry<Node, CompletableFuture<NodeStatusResult>> each : pending.entrySet())
                results.put(each.getKey(), await(each.getValue(), deadlineMs));
            pool.close(0);
        } catch (InterruptedException e) {
            throw CommandException.interrupted(e);
        }
        for (NodeStatusResult each : results.values())
            requireRight(each);
        return results;
    }

    private static void requireRight(NodeStatusResult result) throws CommandException {
        String missing = result.part(NodeStatusResponse.class).getMissingRight();
        if (!missing.isEmpty())
            throw new CommandException(ConsoleText.sanitize(missing), new AuthorizationException(missing));
    }

    private NodeStatusResult await(CompletableFuture<NodeStatusResult> pending, long deadlineMs)
            throws InterruptedException, CommandException {
        try {
            return pending.get(Math.max(0, deadlineMs - time.hiResClockMs()), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            return new NotAnswered(Reason.TIMED_OUT, "its host name was not resolved in time");
        } catch (ExecutionException e) {
            throw new CommandException("Failed to query the status of the nodes: " + e.getCause(), e);
        }
    }
}
