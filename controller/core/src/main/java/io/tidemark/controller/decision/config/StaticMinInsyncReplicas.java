package io.tidemark.controller.decision.config;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.Refusal;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;

/**
 * Copies {@code min.insync.replicas} from the active controller's configuration file into the metadata. All brokers
 * that may lead a partition must use the same value as the controllers, which decide by it which replicas have all
 * acknowledged records (KIP-966); so only the value in the metadata counts. The file's value becomes the default of all
 * brokers if there is none: when the first controller that has one becomes active, and when an operator deletes the
 * default and expects, as in Kafka, that the file's value applies again.
 */
public final class StaticMinInsyncReplicas {
    private static final String KEY = TopicKeys.MIN_INSYNC_REPLICAS.name();

    private StaticMinInsyncReplicas() {}

    /** Returns whether the file's value has to be written. */
    public static boolean isMissing(ClusterImage image, NodeConfig config) {
        return value(config).isPresent()
                && image.configs().of(ConfigResource.CLUSTER_DEFAULT).value(KEY) == null;
    }

    /** Writes the value if it is still missing; returns why it is refused, if it is. */
    public static ControllerResult<Optional<Refusal>> decide(ClusterImage image, DecisionContext context) {
        if (!isMissing(image, context.config()))
            return ControllerResult.withoutRecords(Optional.empty());
        ConfigAlteration alteration = new ConfigAlteration(image, context);
        ConfigOperation set = ConfigOperation.set(KEY, value(context.config()).orElseThrow());
        Optional<Refusal> refusal = alteration.alter(List.of(new ConfigAlteration.Wanted(
                org.apache.kafka.common.config.ConfigResource.Type.BROKER.id(), "", _ -> List.of(set))))
                .getFirst();
        return new ControllerResult<>(alteration.records(), refusal);
    }

    /** Returns the operation that takes the place of the given one. */
    static ConfigOperation replaceDeletion(ConfigResource resource, ConfigOperation operation,
            NodeConfig config) {
        boolean isUnset = resource.equals(ConfigResource.CLUSTER_DEFAULT) && operation.key().equals(KEY)
                && operation.type() == OpType.DELETE;
        return isUnset ? value(config).map(value -> ConfigOperation.set(KEY, value)).orElse(operation)
                : operation;
    }

    private static Optional<String> value(NodeConfig config) {
        return config.get(ReplicationKeys.MIN_INSYNC_REPLICAS).map(value -> Integer.toString(value));
    }
}
