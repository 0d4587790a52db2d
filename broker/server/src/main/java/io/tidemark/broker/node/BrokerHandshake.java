package io.tidemark.broker.node;

import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.HelloResponse;
import io.tidemark.controller.rpc.Handshake;
import org.jspecify.annotations.Nullable;

/** Creates the broker's hello to controllers, and checks theirs. Safe on any thread. */
final class BrokerHandshake implements Handshake {
    private final int nodeId;

    /** Empty until the cluster id is known. */
    private volatile String clusterId = "";

    BrokerHandshake(int nodeId) {
        this.nodeId = nodeId;
    }

    void clusterId(String known) {
        clusterId = known;
    }

    @Override
    public HelloRequest hello() {
        return HelloRequest.newBuilder().setClusterId(clusterId).setNodeId(nodeId).build();
    }

    @Override
    public @Nullable String rejectionReason(String peer, HelloResponse response) {
        if (response.getStatus() == CallStatus.REFUSED)
            return peer + " rejected this broker: " + response.getRefusal();
        String ours = clusterId;
        String theirs = response.getClusterId();
        return ours.isEmpty() || theirs.isEmpty() || ours.equals(theirs) ? null
                : "the controller at " + peer + " belongs to cluster " + theirs + ", and this broker to "
                        + ours;
    }
}
