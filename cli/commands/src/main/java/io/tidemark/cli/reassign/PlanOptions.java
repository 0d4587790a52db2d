package io.tidemark.cli.reassign;

import io.tidemark.cli.cluster.ConnectionOptions;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.plan.LayoutBroker;
import io.tidemark.common.admin.plan.ObservedLayout;
import io.tidemark.common.admin.plan.PlanFile;
import io.tidemark.common.admin.plan.PlanGoal;
import io.tidemark.common.admin.plan.ReassignmentPlan;
import io.tidemark.common.admin.plan.ReplicaLayout;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/**
 * The options that say which replicas are to move, and where to. A command with them has {@code --brokers} for the
 * receivers, and so takes the {@link ConnectionOptions}, for which that is not another name.
 */
final class PlanOptions {
    @Option(names = {"--topics",
        "--topic"}, split = ",", paramLabel = "NAME", description = "Move only the replicas of these topics (default: all, internal ones included).")
    private Set<String> topics = new TreeSet<>();

    @Option(names = "--brokers", split = ",", paramLabel = "N", description = "Spread the replicas evenly over these brokers, and leave none on others (default: over all that are running).")
    private Set<Integer> brokers = new TreeSet<>();

    @Option(names = "--without", split = ",", paramLabel = "N", description = "Move replicas away from these brokers, and no others.")
    private Set<Integer> without = new TreeSet<>();

    @Option(names = {"--replicas",
        "--replication-factor"}, paramLabel = "N", description = "The new number of replicas of each partition.")
    private @Nullable Integer replicas;

    /** Checks what needs no cluster. */
    void check(CommandLine commandLine, @Nullable Path file) {
        if (replicas != null && replicas < 1)
            throw new ParameterException(commandLine, "--replicas must be at least 1");
        if (file != null && !(topics.isEmpty() && brokers.isEmpty() && without.isEmpty() && replicas == null))
            throw new ParameterException(commandLine,
                    "--plan cannot be used with --topics, --brokers, --without or --replicas");
    }

    boolean namesReceivers() {
        return !brokers.isEmpty();
    }

    /** Makes a plan for a layout: from a file, if there is one, else from the other options. */
    ReassignmentPlan plan(ObservedLayout observed, @Nullable Path file, ClusterClient client, PrintWriter err)
            throws CommandException {
        if (file == null && topics.isEmpty())
            observed.requireAllTopics();
        observed.hiddenTopics().notice().ifPresent(each -> err.println(each + " The totals leave them out."));
        ReplicaLayout layout = observed.layout();
        if (file == null) {
            layout.requireTopics(topics, client);
            return goal(layout).plan(layout);
        }
        Map<TopicPartition, List<Integer>> replicas = PlanFile.read(file);
        layout.requireTopics(replicas.keySet().stream().map(TopicPartition::topic).toList(), client);
        return PlanFile.plan(replicas, layout);
    }

    private PlanGoal goal(ReplicaLayout layout) throws CommandException {
        requireKnown(layout);
        PlanGoal goal;
        if (!brokers.isEmpty()) {
            Set<Integer> receivers = new TreeSet<>(brokers);
            receivers.removeAll(without);
            goal = PlanGoal.spreadOver(layout, receivers);
        } else if (without.isEmpty() && replicas == null) {
            goal = PlanGoal.spreadOverAll(layout);
        } else {
            goal = PlanGoal.without(layout, without);
        }
        return (replicas == null ? goal : goal.withFactor(replicas)).forTopics(topics);
    }

    private void requireKnown(ReplicaLayout layout) throws CommandException {
        for (int id : brokers) {
            LayoutBroker broker = layout.broker(id);
            if (broker == null || !broker.isRunning())
                throw new CommandException("Broker %d is not %s; start it, or leave it out of --brokers"
                        .formatted(id, broker == null ? "registered" : "running"));
        }
        layout.requireKnown(without);
    }
}
