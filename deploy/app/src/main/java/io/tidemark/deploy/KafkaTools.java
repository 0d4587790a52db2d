package io.tidemark.deploy;

import io.tidemark.cli.kafka.acls.KafkaAcls;
import io.tidemark.cli.kafka.configs.KafkaConfigs;
import io.tidemark.cli.kafka.consumer.KafkaConsoleConsumer;
import io.tidemark.cli.kafka.election.KafkaLeaderElection;
import io.tidemark.cli.kafka.groups.KafkaConsumerGroups;
import io.tidemark.cli.kafka.nodes.KafkaBrokerApiVersions;
import io.tidemark.cli.kafka.nodes.KafkaClusterTool;
import io.tidemark.cli.kafka.perf.KafkaConsumerPerf;
import io.tidemark.cli.kafka.perf.KafkaProducerPerf;
import io.tidemark.cli.kafka.producer.KafkaConsoleProducer;
import io.tidemark.cli.kafka.quorum.KafkaMetadataQuorum;
import io.tidemark.cli.kafka.reassign.KafkaReassignPartitions;
import io.tidemark.cli.kafka.topics.KafkaGetOffsets;
import io.tidemark.cli.kafka.topics.KafkaTopics;
import io.tidemark.deploy.node.KafkaServerStop;
import io.tidemark.deploy.storage.KafkaStorage;
import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/**
 * Runs the tools that have the names of Kafka's scripts. A script in {@code bin} passes its own name as the first
 * argument; the tool's class is the root of its command line, so that the parser reads no other command's options. A
 * new tool is a class with picocli's {@code @Command}, a line in {@link #tool}, and its names in {@code kafka-scripts.xml}.
 */
final class KafkaTools {
    private KafkaTools() {}

    /** The class of a script's tool; null if there is none of this name. */
    private static @Nullable Class<?> tool(String script) {
        return switch (script) {
            case "kafka-acls.sh" -> KafkaAcls.class;
            case "kafka-broker-api-versions.sh" -> KafkaBrokerApiVersions.class;
            case "kafka-cluster.sh" -> KafkaClusterTool.class;
            case "kafka-get-offsets.sh" -> KafkaGetOffsets.class;
            case "kafka-producer-perf-test.sh" -> KafkaProducerPerf.class;
            case "kafka-consumer-perf-test.sh" -> KafkaConsumerPerf.class;
            case "kafka-configs.sh" -> KafkaConfigs.class;
            case "kafka-leader-election.sh" -> KafkaLeaderElection.class;
            case "kafka-metadata-quorum.sh" -> KafkaMetadataQuorum.class;
            case "kafka-server-stop.sh" -> KafkaServerStop.class;
            case "kafka-storage.sh" -> KafkaStorage.class;
            case "kafka-console-consumer.sh" -> KafkaConsoleConsumer.class;
            case "kafka-console-producer.sh" -> KafkaConsoleProducer.class;
            case "kafka-consumer-groups.sh" -> KafkaConsumerGroups.class;
            case "kafka-reassign-partitions.sh" -> KafkaReassignPartitions.class;
            case "kafka-topics.sh" -> KafkaTopics.class;
            default -> null;
        };
    }

    /** Returns the parser for a script's command line, which also runs it; null if there is none of this name. */
    static @Nullable CommandLine find(String script, PrintWriter out, PrintWriter err,
            ErrorReporter errorReporter) {
        Class<?> tool = tool(script);
        if (tool == null)
            return null;
        CommandLine commandLine = new CommandLine(tool);
        addHelp(commandLine);
        commandLine.getSubcommands().values().forEach(KafkaTools::addHelp);
        return commandLine.setAbbreviatedOptionsAllowed(true)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExpandAtFiles(false)
                .setOut(out)
                .setErr(err)
                .setParameterExceptionHandler(errorReporter)
                .setExecutionExceptionHandler(errorReporter);
    }

    private static void addHelp(CommandLine commandLine) {
        commandLine.getCommandSpec().mixinStandardHelpOptions(true).versionProvider(new Version());
    }
}
