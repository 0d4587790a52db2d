package io.tidemark.cli.elect;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.elect.Election.Outcome;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.JsonLines.Inline;
import io.tidemark.common.admin.text.PartitionJson;
import io.tidemark.common.admin.text.Table;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.ElectionType;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lets the preferred replicas lead. */
@Command(name = "preferred", description = "Elects the preferred (first) replica of each partition as its leader. No record is "
        + "lost.", footer = {"", "Examples:", "  tidemark elect preferred",
            "  tidemark elect preferred --topic orders --partition 0"})
final class ElectPreferredCommand extends ConnectingCommand {
    @Mixin
    private PartitionOptions partitions;

    @Option(names = "--dry-run", description = "Show the new leaders, but run no election.")
    private boolean dryRun;

    @Option(names = "--json", description = "One JSON object per line for each partition that needs an election.")
    private boolean json;

    @Override
    public Integer call() throws CommandException {
        List<Outcome> outcomes;
        try (ClusterClient clusterClient = options.connectForChange()) {
            List<Candidate> candidates = partitions.read(clusterClient, spec.commandLine()).stream()
                    .filter(each -> each.leader() != each.preferred()).toList();
            outcomes = dryRun ? candidates.stream().map(ElectPreferredCommand::expect).toList()
                    : Election.run(clusterClient, ElectionType.PREFERRED, candidates);
        }
        if (json)
            printJson(outcomes);
        else
            print(outcomes);
        long failed = outcomes.stream().filter(each -> !each.isElected()).count();
        if (failed > 0 && !dryRun)
            throw new CommandException(
                    "The preferred replica cannot lead %s; 'tidemark topics list' shows which lack replicas in sync"
                            .formatted(ConsoleText.count(failed, "partition")));
        return 0;
    }

    private static Outcome expect(Candidate candidate) {
        return new Outcome(candidate, candidate.isPreferredInSync() ? Optional.empty()
                : Optional.of("Broker " + candidate.preferred() + " is not in sync"));
    }

    private void print(List<Outcome> outcomes) {
        Table table = new Table("TOPIC", "PARTITION", "LED BY", dryRun ? "WOULD BE" : "NOW", "PROBLEM");
        for (Outcome each : outcomes) {
            Candidate candidate = each.candidate();
            String before = candidate.hasLeader() ? Integer.toString(candidate.leader()) : "none";
            table.row(candidate.partition().topic(), candidate.partition().partition(), before,
                    each.isElected() ? Integer.toString(candidate.preferred()) : before,
                    each.problem().orElse(null));
        }
        table.print(out(), "");
        if (outcomes.isEmpty())
            out().println(
                    "All partitions" + partitions.limitation() + " already have their preferred leader");
    }

    private void printJson(List<Outcome> outcomes) {
        record Line(@Inline PartitionJson partition, int leaderBefore, int preferredLeader, boolean elected,
                Optional<String> problem, boolean dryRun) {}
        JsonLines lines = new JsonLines(out());
        for (Outcome each : outcomes)
            lines.write(new Line(PartitionJson.of(each.candidate().partition()), each.candidate().leader(),
                    each.candidate().preferred(), each.isElected(), each.problem(), dryRun));
    }
}
