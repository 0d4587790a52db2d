package io.tidemark.cli.configs;

import io.tidemark.cli.OptionHints;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/** The options that say whose settings are meant. */
final class ResourceOptions implements OptionHints {
    @ArgGroup(exclusive = true, multiplicity = "1")
    private @Nullable Resource resource;

    /** One of these is given. */
    static final class Resource {
        @Option(names = {"-t", "--topic"}, paramLabel = "NAME", description = "A topic.")
        private @Nullable String topic;

        @Option(names = "--broker", paramLabel = "ID", description = "One broker.")
        private @Nullable Integer broker;

        @Option(names = {"--all-brokers",
            "--broker-defaults"}, description = "The default for all brokers.")
        boolean isAllBrokers;

        @Option(names = "--loggers", paramLabel = "ID", description = "The log levels of one broker, until it restarts.")
        private @Nullable Integer loggers;

        @Option(names = "--group", paramLabel = "NAME", description = "A group.")
        private @Nullable String group;

        @Option(names = "--client-metrics", paramLabel = "NAME", description = "A client metrics subscription.")
        private @Nullable String clientMetrics;

        ConfigResource toConfigResource() {
            if (topic != null)
                return new ConfigResource(ConfigResource.Type.TOPIC, topic);
            if (broker != null)
                return new ConfigResource(ConfigResource.Type.BROKER, broker.toString());
            if (loggers != null)
                return new ConfigResource(ConfigResource.Type.BROKER_LOGGER, loggers.toString());
            if (group != null)
                return new ConfigResource(ConfigResource.Type.GROUP, group);
            return clientMetrics != null
                    ? new ConfigResource(ConfigResource.Type.CLIENT_METRICS, clientMetrics)
                    : new ConfigResource(ConfigResource.Type.BROKER, "");
        }
    }

    ConfigResource toConfigResource() {
        return Objects.requireNonNull(resource).toConfigResource();
    }

    /** Returns hints for the options of {@code kafka-configs.sh}. */
    @Override
    public Map<String, String> optionHints() {
        String resource = "use --topic, --broker, --all-brokers, --loggers, --group or --client-metrics";
        String action = "use 'tidemark configs list', 'describe', 'set' or 'unset'";
        return Map.of("--entity-type", resource, "--entity-name", resource, "--entity-default", resource,
                "--broker-logger", "use --loggers", "--add-config", "use 'tidemark configs set'",
                "--delete-config", "use 'tidemark configs unset'", "--alter", action, "--describe", action);
    }
}
