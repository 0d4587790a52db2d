package io.tidemark.controller.identity;

import io.tidemark.common.config.Voter;
import io.tidemark.common.metadata.record.SupportedFeature;
import io.tidemark.controller.call.DirectoryIds;
import io.tidemark.controller.call.FeatureRanges;
import io.tidemark.controller.call.HelloResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.Uuid;

/** The identities and features of the other controllers that were reached at a voter's address. Safe on any thread. */
public final class KnownControllers {
    /** The maximum number of controllers, which is more than any quorum has; further ones are ignored. */
    static final int MAX_CONTROLLERS = 256;

    /**
     * A controller's identity and features.
     *
     * @param directoryId the id of the directory with its metadata log
     * @param features the supported feature levels
     * @param address the address that it advertises; empty if that is invalid
     */
    public record ControllerInfo(Uuid directoryId, List<SupportedFeature> features, Optional<Voter> address) {
        public ControllerInfo {
            features = List.copyOf(features);
        }
    }

    private final Map<Integer, ControllerInfo> byNode = new ConcurrentHashMap<>();
    private volatile Runnable listener = () -> {};

    /** Sets the listener that runs when a controller is new or has changed; on any thread, so it must not block. */
    public void setListener(Runnable onChange) {
        listener = onChange;
    }

    /** Records a controller's response to a hello. */
    void update(HelloResponse hello) {
        Uuid directoryId = DirectoryIds.toUuid(hello.getDirectoryId());
        if (directoryId.equals(Uuid.ZERO_UUID))
            return;
        int nodeId = hello.getNodeId();
        if (byNode.size() >= MAX_CONTROLLERS && !byNode.containsKey(nodeId))
            return;
        ControllerInfo info = new ControllerInfo(directoryId,
                FeatureRanges.toFeatures(hello.getFeaturesList()),
                VoterMessages.toVoter(hello.getAddress()));
        if (!info.equals(byNode.put(nodeId, info)))
            listener.run();
    }

    /** The latest data of a controller. */
    public Optional<ControllerInfo> of(int nodeId) {
        return Optional.ofNullable(byNode.get(nodeId));
    }
}
