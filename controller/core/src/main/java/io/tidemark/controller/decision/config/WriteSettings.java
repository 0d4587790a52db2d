package io.tidemark.controller.decision.config;

import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.controller.decision.Refusal;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;

/** Refuses the settings of the contract for writes while a node would ignore them. */
final class WriteSettings {
    private static final Set<String> KEYS = Set.of(ReplicationKeys.MIN_ACKS.name(),
            ReplicationKeys.LEADER_FAILOVER_DELAY_MS.name());

    private WriteSettings() {}

    /** @param keys those that a request sets, for a topic or for brokers */
    static Optional<Refusal> refuse(ClusterImage image, Stream<String> keys) {
        return keys.filter(KEYS::contains).findFirst()
                .filter(_ -> !KnownFeatures.isSupportedByNodes(image, KnownFeatures.WRITE_SETTINGS, 1))
                .map(key -> new Refusal(Errors.INVALID_CONFIG, key
                        + " cannot be set while nodes of release 1.1.0"
                        + " or earlier would ignore it: upgrade all nodes, and unregister those that are gone."));
    }
}
