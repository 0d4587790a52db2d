package io.tidemark.common.admin.cluster;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.NodeStatusResult.Answered;
import io.tidemark.common.admin.cluster.NodeStatusResult.NotAnswered;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.NodeStatusResponse;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.Node;

/**
 * Checks whether the metadata that a command shows is current. Brokers go on describing the cluster when the controllers
 * have lost their majority, with what they knew last. One node is asked, on a thread of its own, so the check takes no
 * time beside the command's other requests. A node that does not know the request, such as Apache Kafka's, passes.
 */
public final class MetadataFreshness {
    private static final Duration NODE_TIMEOUT = Duration.ofSeconds(2);
    /** Brokers send heartbeats every half second; a node that has missed three of them is out of contact. */
    public static final long MAX_SILENCE_MS = 1_500;

    /** The bound on the nodes that are asked one after the other, until one answers. */
    private static final int MAX_NODES = 3;

    private static final String REMEDY = "'tidemark cluster status' shows the cause";

    private final FutureTask<Optional<NodeStatusResponse>> check;

    private MetadataFreshness(FutureTask<Optional<NodeStatusResponse>> check) {
        this.check = check;
    }

    /** Starts the check of one of the servers. */
    static MetadataFreshness start(ClientTransport transport, Map<String, Object> settings,
            List<InetSocketAddress> servers) {
        FutureTask<Optional<NodeStatusResponse>> check = new FutureTask<>(
                () -> lostNode(transport, settings, servers));
        Thread thread = new Thread(check, "metadata freshness");
        thread.setDaemon(true);
        thread.start();
        return new MetadataFreshness(check);
    }

    /** The status of the first node that answers, if it is out of contact with the controllers. */
    private static Optional<NodeStatusResponse> lostNode(ClientTransport transport,
            Map<String, Object> settings,
            List<InetSocketAddress> servers) {
        AdminClientConfig config = new AdminClientConfig(settings);
        for (InetSocketAddress server : servers.subList(0, Math.min(MAX_NODES, servers.size()))) {
            NodeStatusResult result = new NodeStatusExchange(transport, config, NODE_TIMEOUT).ask(
                    new Node(-1, server.getHostString(), server.getPort()),
                    NodeStatusRequest.getDefaultInstance());
            if (result instanceof Answered answered)
                return Optional.of(answered.status()).filter(MetadataFreshness::hasLostControllers);
            if (!(result instanceof NotAnswered))
                return Optional.empty();
        }
        return Optional.empty();
    }

    /** Whether a node's metadata may be old: it is not ready, and no active controller has answered it for a while. */
    public static boolean hasLostControllers(NodeStatusResponse status) {
        long silentMs = status.getControllerSilentMs();
        return !status.getReady() && (silentMs < 0 || silentMs >= MAX_SILENCE_MS);
    }

    /** Throws an exception that names the age of the metadata if it is not current; called after the output. */
    public void require() throws CommandException {
        Optional<NodeStatusResponse> lost = lost();
        if (lost.isPresent())
            throw new CommandException((lost.get().getControllerSilentMs() < 0 ? "This is an old state"
                    : "This is the state of " + silentSeconds(lost.get()) + " s ago")
                    + ": no active controller answers node "
                    + lost.get().getNodeId() + "; " + REMEDY);
    }

    /** The same for a command that has nothing to show, since it got no answer. */
    void requireForAnswer() throws CommandException {
        Optional<NodeStatusResponse> lost = lost();
        if (lost.isPresent())
            throw new CommandException("No active controller has answered node " + lost.get().getNodeId()
                    + (lost.get().getControllerSilentMs() < 0 ? " yet"
                            : " for " + silentSeconds(lost.get()) + " s")
                    + "; " + REMEDY);
    }

    private static long silentSeconds(NodeStatusResponse lost) {
        return TimeUnit.MILLISECONDS.toSeconds(lost.getControllerSilentMs());
    }

    /** The status of a node that has lost the controllers; empty if there is none, or if no node has answered yet. */
    private Optional<NodeStatusResponse> lost() throws CommandException {
        try {
            return check.get(NODE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException unknown) {
            return Optional.empty();
        } catch (InterruptedException e) {
            throw CommandException.interrupted(e);
        }
    }
}
