package io.tidemark.cli.brokers;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.plan.BrokerStorage;
import io.tidemark.common.admin.plan.ObservedLayout;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.DataSize;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.Table;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Describes a broker with its log directories. */
@Command(name = "describe", description = "Shows a broker's log directories, and which of its replicas are not in sync.", footer = {
    "", "Example:", "  tidemark brokers describe 3"})
final class DescribeBrokerCommand extends ConnectingCommand {
    /** The most replicas that are named. */
    private static final int MAX_NAMES = 20;

    @Parameters(paramLabel = "N", description = "The broker's node.id.")
    private int id;

    @Option(names = "--json", description = "One JSON object.")
    private boolean json;

    @Override
    public Integer call() throws CommandException {
        BrokerSummary broker = options.query(client -> BrokersCommand.find(ObservedLayout.read(client), id));
        if (json)
            new JsonLines(out()).write(BrokerJson.withDirectories(broker));
        else
            print(broker, out());
        return 0;
    }

    private static void print(BrokerSummary broker, PrintWriter out) {
        out.println("Broker %d: %s%s, leads %s, holds %s".formatted(broker.id(), broker.state().text(),
                address(broker), ConsoleText.count(broker.leaders(), "partition"),
                ConsoleText.count(broker.replicas(), "replica")));
        if (broker.isCordoned())
            out.println("  Cordoned: it gets no new replicas");
        BrokerStorage storage = broker.storage();
        if (storage != null) {
            Table table = new Table("DIRECTORY", "STATE", "REPLICAS", "SIZE", "DISK", "DISK FREE");
            for (Map.Entry<String, LogDirDescription> each : storage.directories().entrySet())
                table.row(each.getKey(), each.getValue().error() == null ? "working" : "failed",
                        each.getValue().replicaInfos().size(),
                        DataSize.format(BrokerStorage.bytes(each.getValue())),
                        size(each.getValue().totalBytes()), size(each.getValue().usableBytes()));
            table.print(out, "  ");
        }
        List<TopicPartition> outOfSync = broker.outOfSync();
        if (!outOfSync.isEmpty())
            out.println("  Not in sync: " + ConsoleText.sanitize(outOfSync.stream().limit(MAX_NAMES)
                    .map(TopicPartition::toString).collect(Collectors.joining(", ")))
                    + (outOfSync.size() > MAX_NAMES ? " and " + (outOfSync.size() - MAX_NAMES) + " more"
                            : ""));
        if (broker.hiddenOutOfSync() > 0)
            out.println("  Not in sync: " + ConsoleText.count(broker.hiddenOutOfSync(), "replica")
                    + " of topics that you may not describe");
    }

    private static String address(BrokerSummary broker) {
        String address = broker.address() == null ? "" : " at " + broker.address();
        return ConsoleText.sanitize(broker.rack() == null ? address : address + " in rack " + broker.rack());
    }

    private static @Nullable String size(OptionalLong bytes) {
        return bytes.isEmpty() ? null : DataSize.format(bytes.getAsLong());
    }
}
