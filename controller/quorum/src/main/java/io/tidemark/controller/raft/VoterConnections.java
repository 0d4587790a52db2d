package io.tidemark.controller.raft;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.common.config.Voter;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.controller.identity.ControllerAddresses;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps this node connected to all other voters, not only to those with which raft is currently communicating: JRaft
 * does not request votes from a peer without a connection, and followers do not communicate with each other before an
 * election. Safe on any thread.
 */
final class VoterConnections {
    /** The interval between checks, in milliseconds; the second one applies while a connection is missing. */
    private static final int CHECK_MS = 2_000;
    private static final int RETRY_MS = 500;

    private final Node node;
    private final int nodeId;
    private final ControllerAddresses addresses;
    private volatile @Nullable ScheduledFuture<?> timer;
    private volatile boolean stopped;

    VoterConnections(Node node, int nodeId, ControllerAddresses addresses) {
        this.node = node;
        this.nodeId = nodeId;
        this.addresses = addresses;
    }

    void start() {
        scheduleCheck(RETRY_MS);
    }

    private void scheduleCheck(int ms) {
        timer = SharedRaftTimers.scheduler().schedule(this::checkAndSchedule, ms, TimeUnit.MILLISECONDS);
        if (stopped)
            stop();
    }

    void stop() {
        stopped = true;
        ScheduledFuture<?> pending = timer;
        if (pending != null)
            pending.cancel(false);
    }

    private void checkAndSchedule() {
        boolean allConnected = false;
        try {
            allConnected = connectMissing();
        } finally {
            scheduleCheck(allConnected ? CHECK_MS : RETRY_MS);
        }
    }

    /** Updates the voters' addresses from the latest image. */
    void onImage(ClusterImage latest) {
        addresses.onImage(latest);
    }

    /** Updates the voters from a committed configuration. */
    void onConfiguration(Configuration configuration) {
        addresses.names()
                .onConfiguration(configuration.listPeers().stream().map(RaftSettings::voter).toList());
    }

    /** Opens missing connections without blocking. Returns whether all voters were connected. */
    private boolean connectMissing() {
        boolean allConnected = true;
        for (Voter name : addresses.names().configured()) {
            if (name.nodeId() != nodeId)
                allConnected &= isConnected(node, new Endpoint(name.host(), name.port()));
        }
        return allConnected;
    }

    /** Returns whether there is a connection, and begins to open one if there is none. Does not block. */
    static boolean isConnected(Node node, Endpoint endpoint) {
        return node instanceof NodeImpl raft && raft.getRpcService().checkConnection(endpoint, true);
    }
}
