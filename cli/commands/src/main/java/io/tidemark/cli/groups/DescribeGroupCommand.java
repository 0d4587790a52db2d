package io.tidemark.cli.groups;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.MetadataFreshness;
import io.tidemark.common.admin.groups.KnownGroup;
import io.tidemark.common.admin.groups.KnownGroup.Consumers;
import io.tidemark.common.admin.groups.KnownGroup.Share;
import io.tidemark.common.admin.groups.KnownGroup.Streams;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.system.SystemClock;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows a group's members, offsets and lag. */
@Command(name = "describe", description = "Shows the state, members, assignments, offsets and lag of a group.", footer = {
    "", "Example:", "  tidemark groups describe billing"})
final class DescribeGroupCommand extends ConnectingCommand {
    @Parameters(paramLabel = "NAME")
    private String name;

    @Option(names = "--time-lag", description = "Also show the age of the next record in each partition, which reads one record from "
            + "each.")
    private boolean timeLag;

    @Option(names = "--json", description = "One JSON object.")
    private boolean json;

    @Override
    public Integer call() throws CommandException {
        GroupView group;
        MetadataFreshness freshness;
        Map<TopicPartition, Long> agesMs = Map.of();
        try (ClusterClient clusterClient = options.connect()) {
            freshness = clusterClient.checkFreshness();
            group = read(clusterClient);
            if (timeLag)
                agesMs = TimeLag.read(clusterClient, group.nextRecords(), SystemClock.INSTANCE);
        }
        if (json)
            new JsonLines(out()).write(group.json(agesMs));
        else
            group.print(out(), agesMs);
        String problem = group.problem();
        if (problem != null)
            err().println(ConsoleText.sanitize(problem));
        freshness.require();
        String unavailable = group.unavailable();
        if (unavailable != null)
            throw new CommandException(unavailable);
        return 0;
    }

    private GroupView read(ClusterClient clusterClient) throws CommandException {
        return switch (KnownGroup.read(clusterClient, name)) {
            case Consumers(var group) -> DescribedGroup.complete(clusterClient, group);
            case Share(var group) -> DescribedShareGroup.read(clusterClient, group);
            case Streams(var group) -> DescribedStreamsGroup.read(clusterClient, group);
        };
    }
}
