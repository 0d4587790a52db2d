package io.tidemark.controller.decision.config;

import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.controller.decision.Refusal;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;

/** Refuses settings that make a promise, such as the contract for writes, while a node would ignore them. */
final class WriteSettings {
    /** The feature that each key needs. */
    private static final Map<String, String> FEATURES = Map.of(
            ReplicationKeys.MIN_ACKS.name(), KnownFeatures.WRITE_SETTINGS,
            ReplicationKeys.LEADER_FAILOVER_DELAY_MS.name(), KnownFeatures.WRITE_SETTINGS,
            "share.ordering", KnownFeatures.SHARE_ORDERING);

    private WriteSettings() {}

    /** @param keys those that a request sets, for a topic, a group or brokers */
    static Optional<Refusal> refuse(ClusterImage image, Stream<String> keys) {
        return keys.filter(key -> FEATURES.containsKey(key)
                && !KnownFeatures.isSupportedByNodes(image, FEATURES.get(key), 1)).findFirst()
                .map(key -> new Refusal(Errors.INVALID_CONFIG, key
                        + " cannot be set while nodes of release 1.1.0"
                        + " or earlier would ignore it: upgrade all nodes, and unregister those that are gone."));
    }
}
