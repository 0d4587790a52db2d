package io.tidemark.cli.elect;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.elect.Election.Outcome;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.text.BrokerIdList;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.JsonLines.Inline;
import io.tidemark.common.admin.text.PartitionJson;
import io.tidemark.common.admin.text.Table;
import java.util.Collection;
import java.util.List;
import org.apache.kafka.common.ElectionType;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lets replicas lead that may lack records. */
@Command(name = "unclean", description = "Elects an out-of-sync replica for partitions without a leader. Records that only the "
        + "unavailable replicas have are lost permanently, even if those replicas return. "
        + "Requires --yes.", footer = {
            "", "Examples:", "  tidemark elect unclean --topic orders --dry-run",
            "  tidemark elect unclean --topic orders --partition 0 --yes",
            "  tidemark elect unclean --all-topics --dry-run"})
final class ElectUncleanCommand extends ConnectingCommand {
    @Mixin
    private PartitionOptions partitions;

    @Option(names = "--all-topics", description = "All partitions without a leader, also those of internal topics.")
    private boolean isForAllTopics;

    @Option(names = "--dry-run", description = "Show the partitions without a leader, but run no election.")
    private boolean dryRun;

    @Option(names = "--yes", description = "Confirm the permanent loss of records that only the unavailable replicas have.")
    private boolean isSure;

    @Option(names = "--json", description = "One JSON object per line for each partition without a leader.")
    private boolean json;

    @Override
    public Integer call() throws CommandException {
        if (isForAllTopics == (partitions.topic != null))
            throw usageError("Specify either --topic TOPIC or --all-topics");
        try (ClusterClient clusterClient = options.connectForChange()) {
            List<Candidate> candidates = partitions.read(clusterClient, spec.commandLine()).stream()
                    .filter(each -> !each.hasLeader()).toList();
            print(candidates);
            if (candidates.isEmpty() || dryRun)
                return 0;
            if (!isSure)
                throw new CommandException(
                        "No leader was elected: if a broker that has all records can be started, start it "
                                + "instead; add --yes to accept the loss of records that only those brokers have");
            conclude(Election.run(clusterClient, ElectionType.UNCLEAN, candidates));
        }
        return 0;
    }

    private void print(List<Candidate> candidates) {
        if (json) {
            record Line(@Inline PartitionJson partition, List<Integer> replicas,
                    Collection<Integer> haveAllRecords) {}
            JsonLines lines = new JsonLines(out());
            candidates.forEach(each -> lines
                    .write(new Line(PartitionJson.of(each.partition()),
                            BrokerIdList.of(each.info().replicas()), each.complete())));
            return;
        }
        Table table = new Table("TOPIC", "PARTITION", "REPLICAS", "HAVE ALL RECORDS");
        candidates.forEach(each -> table.row(each.partition().topic(), each.partition().partition(),
                BrokerIdList.text(BrokerIdList.of(each.info().replicas())),
                BrokerIdList.text(each.complete())));
        table.print(out(), "");
        if (candidates.isEmpty())
            out().println("Every partition" + partitions.limitation() + " has a leader");
    }

    private void conclude(List<Outcome> outcomes) throws CommandException {
        List<Outcome> failed = outcomes.stream().filter(each -> !each.isElected()).toList();
        if (!failed.isEmpty())
            throw new CommandException(
                    "Still without a leader: %s of %s, such as %s (%s)".formatted(
                            ConsoleText.number(failed.size()),
                            ConsoleText.count(outcomes.size(), "partition"),
                            failed.getFirst().candidate().partition(),
                            failed.getFirst().problem().orElse("")));
        err().println(ConsoleText.count(outcomes.size(), "partition") + " got a leader");
    }
}
