package io.tidemark.cli.kafka.quorum;

import io.tidemark.cli.OptionHints;
import io.tidemark.cli.cluster.ClusterOptions;
import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.kafka.ControllerOption;
import io.tidemark.cli.kafka.RemovedOptions;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The tool {@code kafka-metadata-quorum.sh}; its options stand before the subcommand. */
@Command(name = "kafka-metadata-quorum.sh", description = "Shows the controllers' quorum and changes its voters, with the options and the output of Kafka's "
        + "tool.", subcommands = {DescribeQuorum.class, AddController.class,
            RemoveController.class}, footer = {"",
                "Example:", "  kafka-metadata-quorum.sh --bootstrap-server 127.0.0.1:9092 describe --status"})
public final class KafkaMetadataQuorum extends ConnectingCommand implements OptionHints {
    @Mixin
    private ControllerOption controllers;

    ClusterClient connect() throws CommandException {
        return controllers.connect(options);
    }

    ClusterOptions options() {
        return options;
    }

    @Override
    public Map<String, String> optionHints() {
        return RemovedOptions.and(Map.of());
    }

    /** Called without a subcommand, which is an error. */
    @Override
    public Integer call() {
        throw usageError("Specify a subcommand: describe, add-controller or remove-controller");
    }

    ClusterClient connectForChange() throws CommandException {
        return controllers.connectForChange(options);
    }
}
