package io.tidemark.cli.reassign;

import io.tidemark.cli.ConsoleCommand;
import io.tidemark.cli.cluster.ConnectionOptions;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.plan.LayoutPartition;
import io.tidemark.common.admin.plan.ObservedLayout;
import io.tidemark.common.admin.plan.PlannedMove;
import io.tidemark.common.admin.plan.ReassignmentPlan;
import io.tidemark.common.admin.text.BrokerIdList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.TopicPartition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Gives one partition the replicas that the operator names. */
@Command(name = "move", description = "Moves one partition to the given brokers, and waits until it has moved.", footer = {
    "", "Example:", "  tidemark reassign move orders-3 --to 2,3,4"})
final class MovePartitionCommand extends ConsoleCommand {
    private static final Pattern PARTITION = Pattern.compile("(.+)[-:](\\d{1,9})");

    @Mixin
    private ConnectionOptions options;

    @Mixin
    private MoveOptions moves;

    @Parameters(paramLabel = "PARTITION", description = "The topic and the number, as orders-3.")
    private String partition;

    @Option(names = "--to", required = true, split = ",", paramLabel = "N", description = "The brokers of all its replicas, the preferred leader first.")
    private List<Integer> brokers;

    @Option(names = "--change-replicas", description = "Allow another number of replicas than it has now.")
    private boolean changesCount;

    @Override
    public Integer call() throws CommandException {
        Matcher parts = PARTITION.matcher(partition);
        if (!parts.matches())
            throw usageError("Write the partition as in 'orders-3'");
        if (brokers.isEmpty() || Set.copyOf(brokers).size() < brokers.size())
            throw usageError("--to must name each broker once");
        try (ClusterClient client = options.connect()) {
            ObservedLayout observed = ObservedLayout.read(client);
            observed.layout().requireTopics(List.of(parts.group(1)), client);
            LayoutPartition now = observed.layout()
                    .partition(new TopicPartition(parts.group(1), Integer.parseInt(parts.group(2))));
            if (now == null)
                throw new CommandException(
                        "There is no partition " + partition + "; 'tidemark topics describe' lists them");
            if (now.replicas().size() != brokers.size() && !changesCount)
                throw new CommandException(
                        "Nothing was moved: %s is on the brokers %s; name as many, or add --change-replicas"
                                .formatted(partition, BrokerIdList.text(now.replicas())));
            List<PlannedMove> plan = now.replicas().equals(brokers) ? List.of()
                    : List.of(new PlannedMove(now.id(), now.replicas(), brokers, now.bytes()));
            return new PlanExecution(client, moves, spec.commandLine()).run(observed,
                    new ReassignmentPlan(plan)) ? 0 : 1;
        }
    }
}
