package io.tidemark.cli.declared;

import io.tidemark.cli.cluster.ClusterWait;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.declared.DeclaredState.Section;
import io.tidemark.common.admin.reconcile.Difference;
import io.tidemark.common.admin.reconcile.Difference.RiskKind;
import io.tidemark.common.admin.reconcile.Reconciler;
import io.tidemark.common.admin.reconcile.Reconciler.Purpose;
import io.tidemark.common.admin.reconcile.StatePlan;
import io.tidemark.common.admin.text.ConsoleText;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Changes a cluster to what files declare. */
@Command(name = "apply", description = "Changes the cluster to what YAML files declare. Checks what it can before it changes anything, and removes "
        + "nothing without --prune. If it is interrupted, run it again.", footer = {"", "Examples:",
            "  tidemark apply -f teams --passwords secrets", "  tidemark apply -f teams --prune --yes"})
public final class ApplyCommand extends PlanningCommand {
    /** How long the brokers may take to show the changes. */
    private static final Duration PROPAGATION = Duration.ofSeconds(30);

    @Option(names = "--yes", description = "Confirm all risky changes, such as those that delete data or reorder keys.")
    private boolean isSure;

    @Option(names = "--confirm-topic", paramLabel = "NAME", description = "Confirm the changes of one topic. Repeatable.")
    private Set<String> confirmedTopics = Set.of();

    @Option(names = "--confirm-partitions", description = "Confirm that topics get more partitions.")
    private boolean confirmsPartitions;

    @Option(names = "--keep-going", description = "Make the other changes if some are refused, unconfirmed or fail; the exit code is still 1.")
    private boolean keepsGoing;

    @Option(names = "--dry-run", description = "Show and check the plan, but change nothing.")
    private boolean isDryRun;

    @Override
    boolean keepsGoing() {
        return keepsGoing;
    }

    @Override
    int run(Reconciler reconciler) throws CommandException {
        StatePlan plan = plan(reconciler, Purpose.APPLY);
        print(plan);
        List<Difference> unconfirmed = isDryRun ? List.of()
                : plan.changes().stream().filter(each -> !isConfirmed(each)).toList();
        int refused = skippedEntries + plan.refused().size();
        if (refused > 0 && (!keepsGoing || isDryRun))
            throw new CommandException(
                    "Nothing was changed: " + ConsoleText.count(refused, "declaration")
                            + " cannot be applied");
        if (!unconfirmed.isEmpty() && !keepsGoing)
            throw new CommandException("Nothing was changed; add --yes to confirm "
                    + (unconfirmed.size() == 1 ? "the change" : "the " + unconfirmed.size() + " changes")
                    + " marked with !");
        if (isDryRun)
            return 0;
        plan.skip(unconfirmed);
        unconfirmed.forEach(each -> err().println(ConsoleText.sanitize(each.sentence() + "; not confirmed")));
        apply(plan, refused + unconfirmed.size());
        if (!plan.changes().isEmpty()) {
            awaitMatch(reconciler);
            out().println("Applied " + ConsoleText.count(plan.changes().size(), "change") + ".");
        }
        return 0;
    }

    private boolean isConfirmed(Difference change) {
        return isSure
                || change.risk().map(risk -> confirmsPartitions && risk.kind() == RiskKind.ORDER).orElse(true)
                || (change.resource().section() == Section.TOPICS
                        && confirmedTopics.contains(change.resource().name()));
    }

    private void apply(StatePlan plan, int skipped) throws CommandException {
        List<Difference> failed;
        try {
            failed = plan.apply(keepsGoing, err()::println);
        } catch (CommandException e) {
            throw new CommandException(e.getMessage() + "; the next apply makes the remaining changes", e);
        }
        printErrors(failed);
        if (failed.size() + skipped > 0)
            throw new CommandException(
                    "Failed to make " + ConsoleText.count(failed.size() + skipped, "change")
                            + (keepsGoing ? ", for the reasons above; all others were made"
                                    : ", and stopped there; the next apply makes the remaining ones"));
    }

    /** Waits until a diff is empty, since a broker learns of a change a moment after the controllers. */
    private void awaitMatch(Reconciler reconciler) throws CommandException {
        List<Difference> left = ClusterWait.until(() -> {
            StatePlan plan = reconciler.plan(Purpose.REVIEW);
            return Stream.concat(plan.changes().stream(), plan.refused().stream()).toList();
        }, differences -> differences.stream().findFirst()
                .map(each -> "the brokers do not show " + each.resource()),
                PROPAGATION, err());
        printErrors(left);
        if (!left.isEmpty())
            throw new CommandException("The changes were made, but the cluster still differs as shown above;"
                    + " something else may be changing it");
    }
}
