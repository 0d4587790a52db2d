package io.tidemark.cli.declared;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.declared.SourceLine;
import io.tidemark.common.admin.reconcile.Difference;
import io.tidemark.common.admin.reconcile.Difference.ResourceName;
import io.tidemark.common.admin.reconcile.Difference.Risk;
import io.tidemark.common.admin.reconcile.Reconciler;
import io.tidemark.common.admin.reconcile.Reconciler.Purpose;
import io.tidemark.common.admin.reconcile.StatePlan;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows what {@code apply} would change. */
@Command(name = "diff", description = "Shows how the cluster differs from YAML files that declare topics, users, ACLs, quotas, the configs of groups "
        + "and schemas. Exits with 3 if 'apply' would change something.", footer = {"", "Examples:",
            "  tidemark diff -f teams", "  tidemark diff -f teams --prune --json"})
public final class DiffCommand extends PlanningCommand {
    private static final int EXIT_DRIFT = 3;

    private record DifferenceJson(String action, String kind, String name, List<String> details,
            @Nullable String risk, @Nullable String consequence, @Nullable String file,
            @Nullable Integer line) {
        static DifferenceJson of(Difference difference) {
            ResourceName resource = difference.resource();
            boolean isDeclared = !resource.at().equals(SourceLine.NONE);
            return new DifferenceJson(word(difference.action()), resource.kind(), resource.name(),
                    difference.details(), difference.risk().map(each -> word(each.kind())).orElse(null),
                    difference.risk().map(Risk::text).orElse(null),
                    isDeclared ? resource.at().file().toString() : null,
                    isDeclared ? resource.at().line() : null);
        }

        private static String word(Enum<?> constant) {
            return constant.name().toLowerCase(Locale.ROOT);
        }
    }

    @Option(names = "--json", description = "One JSON object per difference: action, kind, name, details, risk, consequence, file, line.")
    private boolean json;

    @Override
    int run(Reconciler reconciler) throws CommandException {
        StatePlan plan = plan(reconciler, Purpose.REVIEW);
        if (json) {
            Stream.of(plan.changes(), plan.kept(), plan.refused()).flatMap(List::stream)
                    .map(DifferenceJson::of)
                    .forEach(new JsonLines(out())::write);
            printProblems(plan);
        } else {
            print(plan);
        }
        if (!plan.refused().isEmpty())
            throw new CommandException(
                    ConsoleText.count(plan.refused().size(), "declaration") + " cannot be applied");
        return plan.changes().isEmpty() ? 0 : EXIT_DRIFT;
    }
}
