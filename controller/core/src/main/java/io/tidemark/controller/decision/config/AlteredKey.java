package io.tidemark.controller.decision.config;

import io.tidemark.common.config.Placeholders;
import io.tidemark.common.config.TopicDefaults;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.DynamicConfigKeys;
import io.tidemark.common.config.key.KafkaType;
import io.tidemark.common.metadata.image.ConfigImage;
import io.tidemark.controller.decision.Refusal;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The result of one operation on one key. */
sealed interface AlteredKey {
    /** The longest value, in characters, as in Kafka. */
    int MAX_VALUE_CHARS = Short.MAX_VALUE;

    /**
     * The operation is valid.
     *
     * @param value the new value; null if the key is deleted
     * @param isToBeWritten whether the value changes
     */
    record To(@Nullable String value, boolean isToBeWritten) implements AlteredKey {}

    /** The operation is refused. */
    record Refused(Refusal refusal) implements AlteredKey {}

    /**
     * Applies an operation.
     *
     * @param now the values that are set
     * @param defaults the defaults of topics
     */
    static AlteredKey of(DynamicConfigKeys keys, ConfigImage now, ConfigOperation operation,
            TopicDefaults defaults) {
        Optional<ConfigKey<?>> key = keys.find(operation.key());
        String was = now.value(operation.key());
        if (operation.type() == null)
            return refused(Errors.INVALID_REQUEST, "Unknown config operation.");
        return switch (operation.type()) {
            case DELETE ->
                was == null && key.isEmpty() ? unknown(keys, operation) : new To(null, was != null);
            case SET -> key.isEmpty() ? unknown(keys, operation)
                    : changed(keys, key.get(), operation, was, operation.value());
            case APPEND, SUBTRACT -> key.isEmpty() ? unknown(keys, operation)
                    : ofList(keys, key.get(), operation, was, defaults);
        };
    }

    private static AlteredKey ofList(DynamicConfigKeys keys, ConfigKey<?> key, ConfigOperation operation,
            @Nullable String was, TopicDefaults defaults) {
        if (key.type().kafkaType() != KafkaType.LIST)
            return refused(Errors.INVALID_CONFIG,
                    key + " is not a list: it supports SET and DELETE, but not APPEND or SUBTRACT.");
        if (operation.value() == null)
            return changed(keys, key, operation, was, null);
        return changed(keys, key, operation, was, DynamicConfigKeys.changedList(
                was == null ? standard(keys, key, defaults) : was, operation.value(),
                operation.type() == OpType.SUBTRACT));
    }

    private static AlteredKey changed(DynamicConfigKeys keys, ConfigKey<?> key, ConfigOperation operation,
            @Nullable String was, @Nullable String value) {
        if (value == null)
            return refused(Errors.INVALID_REQUEST,
                    key + " has no value: to unset it, delete it.");
        if (value.length() > MAX_VALUE_CHARS)
            return refused(Errors.INVALID_CONFIG, key + " would have " + value.length()
                    + " characters, but may have " + MAX_VALUE_CHARS + " at most.");
        boolean ofBrokers = keys == DynamicConfigKeys.BROKER || keys == DynamicConfigKeys.CLUSTER_DEFAULT;
        Optional<String> problem = keys.notDynamicReason(operation.key(), key)
                .or(() -> ofBrokers ? Placeholders.dynamicProblem(operation.key(), key, value)
                        : Optional.empty())
                .or(() -> DynamicConfigKeys.problem(operation.key(), key, value));
        if (problem.isPresent())
            return refused(ofBrokers ? Errors.INVALID_REQUEST : Errors.INVALID_CONFIG, problem.get());
        String kept = DynamicConfigKeys.withoutDuplicates(key, value);
        return new To(kept, !kept.equals(was));
    }

    /** Returns the default of a list; values in other nodes' configuration files are not known here. */
    private static String standard(DynamicConfigKeys keys, ConfigKey<?> key, TopicDefaults defaults) {
        return keys == DynamicConfigKeys.TOPIC ? topicStandard(key, defaults)
                : DynamicConfigKeys.fixedDefault(key);
    }

    private static <T> String topicStandard(ConfigKey<T> key, TopicDefaults defaults) {
        return key.print(defaults.forTopic(Map.of()).get(key));
    }

    private static AlteredKey unknown(DynamicConfigKeys keys, ConfigOperation operation) {
        return refused(Errors.INVALID_CONFIG, keys.unknownKeyMessage(operation.key()));
    }

    private static AlteredKey refused(Errors error, String why) {
        return new Refused(new Refusal(error, why));
    }
}
