package io.tidemark.broker.status;

import io.tidemark.common.config.CordonConfig;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.status.BrokerPlacement;
import io.tidemark.controller.decision.CordonedBrokers;
import io.tidemark.replication.directory.LogStore;
import java.util.List;
import java.util.stream.Stream;

/**
 * Applies this broker's cordon to its log directories, and describes the cordons of all brokers. Updated on the shard
 * that applies the metadata; read on any thread.
 */
public final class BrokerCordon {
    private final NodeConfig file;
    private final LogStore store;
    private long epoch = -1;
    private volatile boolean isCordonedLocally;
    private volatile boolean isCordonedSinceStart = true;

    public BrokerCordon(NodeConfig file, LogStore store) {
        this.file = file;
        this.store = store;
        onImage(ClusterImage.EMPTY);
    }

    public void onRegistered(long newEpoch) {
        epoch = newEpoch;
    }

    /** Must be called before the replicas of the image are created. */
    public void onImage(ClusterImage image) {
        CordonConfig config = CordonedBrokers.config(image, file, file.nodeId());
        store.cordon(config.directories());
        isCordonedLocally = config.isCordonedLocally();
        BrokerImage self = image.brokers().broker(file.nodeId());
        if (self != null && self.epoch() == epoch && !config.dynamicValue().contains(CordonConfig.ALL))
            isCordonedSinceStart = false;
    }

    /** As {@link CordonConfig#isCordonedLocally}. */
    public boolean isCordonedLocally() {
        return isCordonedLocally;
    }

    /** Describes each broker that is registered or has replicas. */
    public List<BrokerPlacement> placements(ClusterImage image) {
        return Stream
                .concat(image.brokers().byId().keySet().stream(),
                        image.topics().brokersWithReplicas().boxed())
                .distinct().map(id -> placement(image, id)).toList();
    }

    private BrokerPlacement placement(ClusterImage image, int id) {
        CordonConfig config = CordonedBrokers.config(image, file, id);
        boolean isSelf = id == file.nodeId();
        return BrokerPlacement.newBuilder().setBrokerId(id).setReplicas(image.topics().replicaCount(id))
                .setCordoned(config.isCordonedInMetadata(id) || (isSelf && config.isCordonedLocally()))
                .addAllDirectory(config.dynamicValue())
                .setDrainedAutomatically(config.isDrainedAutomatically(id))
                .setCordonedSinceStart(isSelf && isCordonedSinceStart).build();
    }
}
