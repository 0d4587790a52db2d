package io.tidemark.controller.identity;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.DirectoryIds;
import io.tidemark.controller.call.FeatureRanges;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.HelloResponse;
import io.tidemark.controller.rpc.Handshake;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The handshake of the connections that a controller opens to others: identifies this controller, refuses peers of
 * another cluster, and records the identities and features of the others. Safe on any thread.
 */
public final class ControllerHandshake implements Handshake {
    /** The maximum number of peers whose last error is remembered, so that it is logged once. */
    private static final int MAX_COMPLAINTS = 256;

    private static final Logger LOG = LoggerFactory.getLogger(ControllerHandshake.class);

    private final ControllerIdentity self;
    private final KnownControllers others;
    private final Supplier<ClusterImage> committed;
    private final Map<String, String> loggedObjections = new ConcurrentHashMap<>();

    public ControllerHandshake(ControllerIdentity self, KnownControllers others,
            Supplier<ClusterImage> committed) {
        this.self = self;
        this.others = others;
        this.committed = committed;
    }

    @Override
    public HelloRequest hello() {
        return HelloRequest.newBuilder().setClusterId(self.clusterId()).setNodeId(self.nodeId())
                .setDirectoryId(DirectoryIds.of(self.directoryId())).setAdoptionId(self.adoptionId())
                .setRecoveryId(self.recoveryId())
                .addAllFeatures(FeatureRanges.ANNOUNCED)
                .setMetadataEndOffset(committed.get().endOffset()).build();
    }

    @Override
    public @Nullable String rejectionReason(String peer, HelloResponse response) {
        String objection = validate(peer, response);
        if (objection == null) {
            loggedObjections.remove(peer);
            others.update(response);
        } else if (!objection.equals(loggedObjections.get(peer))) {
            if (loggedObjections.size() >= MAX_COMPLAINTS)
                loggedObjections.clear();
            loggedObjections.put(peer, objection);
            LOG.warn("{}", objection);
        }
        return objection;
    }

    /** Raft counts the responses on this connection as that voter's. */
    private @Nullable String validateDirectory(HelloResponse peer) {
        ClusterImage image = committed.get();
        if (!DirectoryIds.isForeignTo(image, peer.getNodeId(), peer.getDirectoryId(),
                peer.getMetadataEndOffset()))
            return null;
        return HelloHandler.lostDirectory(peer.getNodeId(), DirectoryIds.knownTo(image, peer.getNodeId()),
                DirectoryIds.toUuid(peer.getDirectoryId()));
    }

    private @Nullable String validate(String peer, HelloResponse response) {
        if (response.getStatus() != CallStatus.ANSWERED)
            return peer + " rejected this node: " + response.getRefusal();
        String other = response.getClusterId();
        if (other.isEmpty() || self.clusterId().isEmpty() || other.equals(self.clusterId()))
            return HelloHandler.outdated(response.getNodeId(), response.getFeaturesList(), committed.get())
                    .or(() -> HelloHandler.otherQuorum(self, response.getNodeId(), other,
                            response.getRecoveryId()))
                    .orElse(validateDirectory(response));
        return ("Controller %d at %s belongs to cluster %s, but this one to cluster %s: correct"
                + " controller.quorum.voters.")
                .formatted(response.getNodeId(), peer, other, self.clusterId());
    }
}
