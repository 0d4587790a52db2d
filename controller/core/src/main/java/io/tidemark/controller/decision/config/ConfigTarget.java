package io.tidemark.controller.decision.config;

import io.tidemark.common.config.key.DynamicConfigKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.controller.decision.Refusal;
import java.util.Optional;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;

/** The resource that a request names by a type and a name. */
sealed interface ConfigTarget {
    /** The longest name of a group or subscription, in characters. */
    int MAX_NAME_CHARS = Short.MAX_VALUE;

    /** It exists and can have configs. */
    record Found(ConfigResource resource, DynamicConfigKeys keys) implements ConfigTarget {}

    /** It does not exist, or cannot have configs. */
    record Missing(Refusal refusal) implements ConfigTarget {}

    /**
     * Finds the resource in the image.
     *
     * @param type the type in the request
     */
    static ConfigTarget of(ClusterImage image, byte type, String name) {
        return switch (org.apache.kafka.common.config.ConfigResource.Type.forId(type)) {
            case TOPIC -> topic(image, name);
            case BROKER -> name.isEmpty() ? new Found(ConfigResource.CLUSTER_DEFAULT,
                    DynamicConfigKeys.CLUSTER_DEFAULT) : broker(image, name);
            case GROUP -> named(ConfigResourceType.GROUP, DynamicConfigKeys.GROUP, name);
            case CLIENT_METRICS ->
                named(ConfigResourceType.CLIENT_METRICS, DynamicConfigKeys.CLIENT_METRICS, name);
            case BROKER_LOGGER -> missing(Errors.INVALID_REQUEST,
                    "Logger levels must be sent to the broker itself.");
            case UNKNOWN -> missing(Errors.INVALID_REQUEST, "Unsupported config resource type " + type + ".");
        };
    }

    private static ConfigTarget topic(ClusterImage image, String name) {
        if (name.isEmpty())
            return missing(Errors.INVALID_REQUEST, "The topic name must not be empty.");
        if (!Topic.isValid(name))
            return missing(Errors.INVALID_TOPIC_EXCEPTION, "Invalid topic name.");
        if (image.topics().topic(name) == null)
            return missing(Errors.UNKNOWN_TOPIC_OR_PARTITION, "The topic does not exist.");
        return new Found(ConfigResource.topic(name), DynamicConfigKeys.TOPIC);
    }

    private static ConfigTarget broker(ClusterImage image, String name) {
        Optional<Integer> id = id(name);
        if (id.isEmpty())
            return missing(Errors.INVALID_REQUEST,
                    "The name of a broker resource must be a non-negative broker id, or empty for all brokers.");
        if (image.brokers().broker(id.get()) == null)
            return missing(Errors.BROKER_ID_NOT_REGISTERED, "No broker is registered with the id " + id.get()
                    + ".");
        return new Found(ConfigResource.broker(id.get()), DynamicConfigKeys.BROKER);
    }

    private static Optional<Integer> id(String name) {
        try {
            int id = Integer.parseInt(name);
            return id < 0 ? Optional.empty() : Optional.of(id);
        } catch (NumberFormatException notANumber) {
            return Optional.empty();
        }
    }

    private static ConfigTarget named(ConfigResourceType type, DynamicConfigKeys keys, String name) {
        if (name.isEmpty() || name.length() > MAX_NAME_CHARS)
            return missing(Errors.INVALID_REQUEST,
                    "Configs of a group or of client metrics need a name of 1 to "
                            + MAX_NAME_CHARS + " characters.");
        return new Found(new ConfigResource(type, name), keys);
    }

    private static Missing missing(Errors error, String why) {
        return new Missing(new Refusal(error, why));
    }
}
