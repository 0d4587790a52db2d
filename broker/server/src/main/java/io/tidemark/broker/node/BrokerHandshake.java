package io.tidemark.broker.node;

import io.tidemark.common.metadata.image.NodeRevision;
import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.FeatureRanges;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.HelloResponse;
import io.tidemark.controller.rpc.Handshake;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Creates the broker's hello to controllers, and checks theirs. Safe on any thread. */
final class BrokerHandshake implements Handshake {
    private final int nodeId;

    /** Empty until the cluster id is known. */
    private volatile String clusterId = "";

    /** The latest recovery of the quorum that this broker knows. */
    private final AtomicLong recoveryId = new AtomicLong(QuorumRecovery.NONE);

    BrokerHandshake(int nodeId) {
        this.nodeId = nodeId;
    }

    void clusterId(String known) {
        clusterId = known;
    }

    /** From now on, rejects the controllers from before this recovery. */
    void onRecovery(long id) {
        recoveryId.accumulateAndGet(id, Math::max);
    }

    @Override
    public HelloRequest hello() {
        return HelloRequest.newBuilder().setClusterId(clusterId).setNodeId(nodeId).build();
    }

    @Override
    public @Nullable String rejectionReason(String peer, HelloResponse response) {
        if (response.getStatus() == CallStatus.REFUSED)
            return peer + " rejected this broker: " + response.getRefusal();
        Optional<String> outdated = NodeRevision.refusal(response.getNodeId(),
                FeatureRanges.toFeatures(response.getFeaturesList()));
        if (outdated.isPresent())
            return outdated.get();
        String ours = clusterId;
        String theirs = response.getClusterId();
        if (theirs.isEmpty())
            return null;
        if (!ours.isEmpty() && !ours.equals(theirs))
            return "the controller at " + peer + " belongs to cluster " + theirs + ", and this broker to "
                    + ours;
        return response.getRecoveryId() >= recoveryId.get() ? null
                : "the controller at " + peer + " belongs to a former quorum, which recovery " + recoveryId
                        + " has replaced";
    }
}
