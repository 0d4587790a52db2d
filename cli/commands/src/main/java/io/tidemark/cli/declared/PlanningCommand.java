package io.tidemark.cli.declared;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.cluster.RegistryOption;
import io.tidemark.cli.reassign.MoveOptions;
import io.tidemark.cli.reassign.PlanExecution;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.MetadataFreshness;
import io.tidemark.common.admin.declared.DeclaredState;
import io.tidemark.common.admin.declared.StateReader;
import io.tidemark.common.admin.plan.ObservedLayout;
import io.tidemark.common.admin.plan.ReassignmentPlan;
import io.tidemark.common.admin.reconcile.Difference;
import io.tidemark.common.admin.reconcile.Reconciler;
import io.tidemark.common.admin.reconcile.Reconciler.PlanRules;
import io.tidemark.common.admin.reconcile.Reconciler.Purpose;
import io.tidemark.common.admin.reconcile.StatePlan;
import io.tidemark.common.admin.text.ConsoleText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A command that compares files with a cluster. */
abstract class PlanningCommand extends ConnectingCommand {
    @Option(names = {"-f",
        "--file"}, required = true, paramLabel = "PATH", description = "A YAML file, or a folder with such files in and below it; - is stdin. Repeatable.")
    private List<Path> paths;

    @Option(names = "--prune", description = "Also remove what is within the files' scope and not declared.")
    private boolean prunes;

    @Option(names = "--passwords", paramLabel = "DIR", description = "A folder with a file for each user whose entry names no password.")
    private @Nullable Path passwordFolder;

    @Option(names = "--cluster-id", paramLabel = "ID", description = "The cluster that is meant, in place of those that the files name.")
    private @Nullable String clusterId;

    @Option(names = "--keep-layout", description = "Let existing topics keep their replicas, and more partitions than are declared.")
    private boolean keepsLayout;

    @Mixin
    private RegistryOption registryOption;

    /** The number of entries that could not be read. */
    int skippedEntries;

    @Override
    public final Integer call() throws CommandException {
        if (keepsGoing() && prunes)
            throw usageError(
                    "--keep-going does not go with --prune, which removes only after all else has succeeded");
        if (passwordFolder != null && !Files.isDirectory(passwordFolder))
            throw usageError("--passwords must name a folder");
        DeclaredState state = StateReader.read(paths, keepsGoing(), each -> {
            err().println(ConsoleText.sanitize(each));
            skippedEntries++;
        });
        PlanRules rules = new PlanRules(prunes, keepsLayout, Optional.ofNullable(clusterId),
                Optional.ofNullable(passwordFolder), System.getenv());
        try (ClusterClient cluster = options.connectForChange();
                LazyRegistry registry = new LazyRegistry(registryOption, options)) {
            return run(new Reconciler(cluster, registry, (observed, plan) -> move(cluster, observed, plan),
                    state,
                    rules));
        }
    }

    /** Returns whether a bad declaration leaves the others valid. */
    boolean keepsGoing() {
        return false;
    }

    /** Returns the exit code. */
    abstract int run(Reconciler reconciler) throws CommandException;

    /** Makes a plan from metadata that is current. */
    static StatePlan plan(Reconciler reconciler, Purpose purpose) throws CommandException {
        MetadataFreshness freshness = reconciler.cluster().checkFreshness();
        StatePlan plan = reconciler.plan(purpose);
        freshness.require();
        return plan;
    }

    /** Prints a plan, and then on stderr what is doubtful or impossible. */
    final void print(StatePlan plan) {
        new PlanText(plan).lines().forEach(out()::println);
        printProblems(plan);
    }

    final void printProblems(StatePlan plan) {
        out().flush();
        warn(plan.warnings());
        printErrors(plan.refused());
    }

    final void printErrors(List<Difference> differences) {
        differences.forEach(each -> err().println(ConsoleText.sanitize(each.sentence())));
    }

    private void move(ClusterClient cluster, ObservedLayout observed, ReassignmentPlan plan)
            throws CommandException {
        if (!new PlanExecution(cluster, new MoveOptions(), spec.commandLine()).run(observed, plan))
            throw new CommandException("the reassignment has not ended");
    }
}
