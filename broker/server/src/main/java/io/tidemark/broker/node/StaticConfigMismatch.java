package io.tidemark.broker.node;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns the operator if a broker's configuration file contradicts the cluster's metadata, for keys that only the
 * metadata defines. Safe on any thread.
 */
final class StaticConfigMismatch {
    private static final Logger LOG = LoggerFactory.getLogger(StaticConfigMismatch.class);

    private StaticConfigMismatch() {}

    /** Logs a warning if they differ. */
    static void warn(NodeConfig config, ClusterImage image) {
        describe(config, image).ifPresent(LOG::warn);
    }

    /** Returns the warning; empty if both agree, or the file does not set the key. */
    static Optional<String> describe(NodeConfig config, ClusterImage image) {
        String key = ReplicationKeys.MIN_INSYNC_REPLICAS.name();
        Optional<String> ofFile = config.get(ReplicationKeys.MIN_INSYNC_REPLICAS).map(value -> "" + value);
        String ofCluster = image.configs().of(ConfigResource.CLUSTER_DEFAULT).value(key);
        if (ofFile.isEmpty() || ofFile.get().equals(ofCluster))
            return Optional.empty();
        return Optional
                .of("%s=%s in this broker's file is ignored: the cluster uses %s. To change that, "
                        .formatted(key, ofFile.get(),
                                ofCluster == null ? "half of a topic's replicas" : ofCluster)
                        + "set it for all brokers at run time, or for a topic, or in the file of the controllers before the "
                        + "cluster is formed.");
    }
}
