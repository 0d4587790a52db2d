package io.tidemark.broker.api.cluster;

import io.tidemark.common.config.ConfigSource;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.config.LogLevelConfig;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Serves the levels of this broker's loggers as configs (resource type 8, KIP-412). Safe on any thread. */
record LoggerConfigs(int nodeId, LogLevels levels) {
    /**
     * Checks the resource name of a request for loggers.
     *
     * @return an error message, or null if the name is this broker's id
     */
    @Nullable
    String checkBrokerId(String resourceName) {
        if (resourceName.isEmpty())
            return "The logger resource name must be a broker id.";
        return resourceName.equals(Integer.toString(nodeId)) ? null
                : "This is broker " + nodeId + ", which cannot change the loggers of '" + resourceName + "'.";
    }

    /**
     * Returns the effective levels.
     *
     * @param wanted names of loggers; null or an empty list for all
     */
    List<DescribeConfigsResourceResult> describe(@Nullable List<String> wanted) {
        return levels.all().entrySet().stream()
                .filter(each -> wanted == null || wanted.isEmpty() || wanted.contains(each.getKey()))
                .map(each -> new DescribeConfigsResourceResult().setName(each.getKey())
                        .setValue(each.getValue())
                        .setConfigSource(ConfigSource.DYNAMIC_BROKER_LOGGER_CONFIG.wireId()))
                .toList();
    }

    /** Applies all changes of a resource, or none of them. */
    AlterConfigsResourceResponse alter(AlterConfigsResource resource, boolean validateOnly) {
        AlterConfigsResourceResponse response = new AlterConfigsResourceResponse()
                .setResourceType(resource.resourceType()).setResourceName(resource.resourceName());
        Refused refused = check(resource);
        if (refused != null)
            return response.setErrorCode(refused.error().code()).setErrorMessage(refused.why());
        if (!validateOnly)
            resource.configs().forEach(this::apply);
        return response.setErrorMessage(null);
    }

    private record Refused(Errors error, String why) {}

    private static Refused invalid(String why) {
        return new Refused(Errors.INVALID_REQUEST, why);
    }

    private @Nullable Refused check(AlterConfigsResource resource) {
        Set<String> names = new HashSet<>();
        for (AlterableConfig each : resource.configs()) {
            if (!names.add(each.name()))
                return invalid("The logger " + each.name() + " is listed more than once.");
            if (each.value() == null && OpType.forId(each.configOperation()) != OpType.DELETE)
                return invalid("The logger " + each.name() + " has no level.");
        }
        String wrongBroker = checkBrokerId(resource.resourceName());
        if (wrongBroker != null)
            return invalid(wrongBroker);
        SortedMap<String, String> all = levels.all();
        return resource.configs().stream().map(each -> check(each, all.containsKey(each.name())))
                .filter(each -> each != null).findFirst().orElse(null);
    }

    private static @Nullable Refused check(AlterableConfig config, boolean exists) {
        OpType operation = OpType.forId(config.configOperation());
        if (operation != OpType.SET && operation != OpType.DELETE)
            return invalid("Logger levels support only the operations SET and DELETE.");
        if (!exists)
            return new Refused(Errors.INVALID_CONFIG, "Unknown logger " + config.name() + ".");
        if (operation == OpType.DELETE)
            return config.name().equals(LogLevels.ROOT)
                    ? invalid(
                            "The level of the root logger cannot be deleted.")
                    : null;
        return LogLevelConfig.VALID_LOG_LEVELS.contains(config.value()) ? null
                : new Refused(Errors.INVALID_CONFIG, "The level of " + config.name() + " must be one of "
                        + LogLevelConfig.VALID_LOG_LEVELS.stream().sorted().collect(Collectors.joining(", "))
                        + ", and not '" + config.value() + "'.");
    }

    private void apply(AlterableConfig config) {
        if (OpType.forId(config.configOperation()) == OpType.SET)
            levels.set(config.name(), config.value());
        else
            levels.unset(config.name());
    }
}
