package io.tidemark.cli.elect;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.elect.Election.Outcome;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.plan.BrokerStorage;
import io.tidemark.common.admin.text.BrokerIdList;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.JsonLines.Inline;
import io.tidemark.common.admin.text.PartitionJson;
import io.tidemark.common.admin.text.Table;
import io.tidemark.common.admin.text.Wording;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.errors.AuthorizationException;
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
            print(candidates, candidates.isEmpty() ? Map.of() : storage(clusterClient));
            if (dryRun)
                return 0;
            if (!candidates.isEmpty())
                elect(clusterClient, candidates);
        }
        if (partitions.hiddenLeaderless() > 0)
            throw new CommandException("Still without a leader: %s that you may not describe"
                    .formatted(ConsoleText.count(partitions.hiddenLeaderless(), "partition")));
        return 0;
    }

    /** Returns what the running brokers store; nothing for a user who may not describe the cluster. */
    private static Map<Integer, BrokerStorage> storage(ClusterClient clusterClient) throws CommandException {
        try {
            return BrokerStorage.read(clusterClient, BrokerIdList.of(List.copyOf(clusterClient.brokers())));
        } catch (CommandException e) {
            if (e.getCause() instanceof AuthorizationException)
                return Map.of();
            throw e;
        }
    }

    private void elect(ClusterClient clusterClient, List<Candidate> candidates) throws CommandException {
        if (!isSure)
            throw new CommandException(
                    "No leader was elected: if a broker that has all records can be started, start it "
                            + "instead; add --yes to accept the loss of records that only those brokers have");
        conclude(Election.run(clusterClient, ElectionType.UNCLEAN, candidates));
    }

    private void print(List<Candidate> candidates, Map<Integer, BrokerStorage> storage) {
        if (json) {
            record Line(@Inline PartitionJson partition, List<Integer> replicas,
                    Collection<Integer> haveAllRecords, Map<Integer, Long> bytesOfRunningReplicas) {}
            JsonLines lines = new JsonLines(out());
            candidates.forEach(each -> lines
                    .write(new Line(PartitionJson.of(each.partition()),
                            BrokerIdList.of(each.info().replicas()), each.complete(),
                            each.sizesIn(storage))));
            return;
        }
        Table table = new Table("TOPIC", "PARTITION", "REPLICAS", "HAVE ALL RECORDS", "RUNNING");
        candidates.forEach(each -> table.row(each.partition().topic(), each.partition().partition(),
                BrokerIdList.text(BrokerIdList.of(each.info().replicas())),
                BrokerIdList.text(each.complete()), text(each.sizesIn(storage))));
        table.print(out(), "");
        if (candidates.isEmpty())
            out().println("Every partition" + partitions.limitation() + " has a leader");
    }

    private static String text(Map<Integer, Long> sizes) {
        return sizes.entrySet().stream()
                .map(each -> each.getKey() + " ("
                        + (each.getValue() == 0 ? "empty" : Wording.bytes(each.getValue())) + ")")
                .collect(Collectors.joining(", "));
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
