package io.tidemark.broker.node;

import io.tidemark.common.config.key.DynamicConfigKeys;
import io.tidemark.common.config.key.ListenerOverrides;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * What AlterConfigs or IncrementalAlterConfigs changes in the configs of one broker.
 *
 * @param values the new values by the names of their keys; empty ones delete the key
 */
record BrokerConfigChange(int brokerId, Map<String, Optional<String>> values) {
    /**
     * Returns the changes of single brokers in a request; none for a request of another kind.
     *
     * @param current returns the dynamic configs that the request starts from
     */
    static List<BrokerConfigChange> in(ApiMessage request, Supplier<Map<String, String>> current) {
        return switch (request) {
            case AlterConfigsRequestData it -> it.resources().stream()
                    .flatMap(each -> brokerId(each.resourceType(), each.resourceName())
                            .map(id -> new BrokerConfigChange(id, replaced(each, current.get()))).stream())
                    .toList();
            case IncrementalAlterConfigsRequestData it -> it.resources().stream()
                    .flatMap(each -> brokerId(each.resourceType(), each.resourceName())
                            .map(id -> new BrokerConfigChange(id, altered(each, current.get()))).stream())
                    .toList();
            default -> List.of();
        };
    }

    /** Parses the id as the controllers do, for which 01 is broker 1. */
    private static Optional<Integer> brokerId(byte resourceType, String name) {
        try {
            return resourceType == ConfigResource.Type.BROKER.id() ? Optional.of(Integer.parseInt(name))
                    : Optional.empty();
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    private static Map<String, Optional<String>> replaced(
            AlterConfigsRequestData.AlterConfigsResource resource,
            Map<String, String> current) {
        Map<String, Optional<String>> values = new HashMap<>();
        current.keySet().forEach(name -> values.put(name, Optional.empty()));
        resource.configs().forEach(each -> values.put(each.name(), Optional.ofNullable(each.value())));
        return values;
    }

    private static Map<String, Optional<String>> altered(
            IncrementalAlterConfigsRequestData.AlterConfigsResource resource, Map<String, String> current) {
        Map<String, Optional<String>> values = new HashMap<>();
        resource.configs().forEach(each -> values.put(each.name(), altered(each, current)));
        return values;
    }

    private static Optional<String> altered(AlterableConfig config, Map<String, String> current) {
        OpType operation = OpType.forId(config.configOperation());
        if (operation == OpType.DELETE || config.value() == null)
            return Optional.empty();
        if (operation == OpType.SET)
            return Optional.of(config.value());
        String list = current.getOrDefault(config.name(),
                DynamicConfigKeys.BROKER.find(config.name()).map(DynamicConfigKeys::fixedDefault).orElse(""));
        return Optional.of(DynamicConfigKeys.changedList(list, config.value(), operation == OpType.SUBTRACT));
    }

    /** Returns whether it sets or deletes a TLS or SASL key. */
    boolean affectsSecurity() {
        return values.keySet().stream().anyMatch(BrokerConfigChange::isOfSecurity);
    }

    /** Returns whether it gives a TLS or SASL key a value. */
    boolean setsSecurity() {
        return values.entrySet().stream()
                .anyMatch(each -> isOfSecurity(each.getKey()) && each.getValue().isPresent());
    }

    /** Returns the connection limits that it sets for single listeners. */
    Map<String, String> listenerLimits() {
        Map<String, String> limits = new HashMap<>();
        values.forEach((name, value) -> {
            if (name.startsWith(ListenerOverrides.PREFIX) && name.contains(".max.connection"))
                value.ifPresent(limit -> limits.put(name, limit));
        });
        return limits;
    }

    private static boolean isOfSecurity(String key) {
        return key.contains("ssl.") || key.contains("sasl.");
    }
}
