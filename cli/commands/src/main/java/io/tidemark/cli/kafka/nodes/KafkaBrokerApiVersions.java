package io.tidemark.cli.kafka.nodes;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ApiVersionsClient;
import java.util.Map;
import picocli.CommandLine.Command;

/** The tool {@code kafka-broker-api-versions.sh}. */
@Command(name = "kafka-broker-api-versions.sh", description = "Lists the APIs of each broker, as Kafka's tool does. Fails if no bootstrap server answers.", footer = {
    "", "Example:", "  kafka-broker-api-versions.sh --bootstrap-server 127.0.0.1:9092"})
public final class KafkaBrokerApiVersions extends ConnectingCommand {
    @Override
    public Integer call() throws CommandException {
        try (ApiVersionsClient client = new ApiVersionsClient(options.settings(Map.of()))) {
            client.brokers().forEach(broker -> out().println(client.describe(broker)));
        }
        return 0;
    }
}
