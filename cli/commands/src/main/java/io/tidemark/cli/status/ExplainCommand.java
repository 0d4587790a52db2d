package io.tidemark.cli.status;

import io.tidemark.cli.Progress;
import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.health.Subject;
import io.tidemark.common.admin.health.read.Explainer;
import io.tidemark.common.admin.health.read.Explanation;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.system.SystemClock;
import java.io.PrintWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Explains what is wrong with one thing. */
@Command(name = "explain", description = "Diagnoses a topic, a partition, a group, a broker or the cluster: what is wrong, "
        + "since when, why, and what to do. Exits with 0 if it is healthy, with 1 if not.", footer = {"",
            "Examples:",
            "  tidemark explain partition orders-3", "  tidemark explain group billing"})
public final class ExplainCommand extends ConnectingCommand {
    @Parameters(index = "0", paramLabel = "KIND", description = "topic, partition, group, broker or cluster.")
    private Subject.Kind kind;

    @Parameters(index = "1", arity = "0..1", paramLabel = "NAME", description = "Its name or id, a partition as orders-3; none for the cluster.")
    private @Nullable String name;

    @Option(names = "--json", description = "One JSON object.")
    private boolean json;

    @Override
    public Integer call() throws CommandException {
        if ((name == null) != (kind == Subject.Kind.CLUSTER))
            throw usageError(kind == Subject.Kind.CLUSTER
                    ? "There is one cluster; it takes no name"
                    : "Specify the " + kind + ", such as 'explain " + kind + " "
                            + (kind == Subject.Kind.BROKER ? "2'" : "NAME'"));
        Explanation explanation = options.diagnose(client -> {
            try (Progress progress = new Progress(err(), SystemClock.INSTANCE)) {
                return new Explainer(client, progress::update).explain(kind, name == null ? "" : name);
            }
        });
        print(explanation, out());
        return explanation.isWell() ? 0 : 1;
    }

    private void print(Explanation explanation, PrintWriter out) {
        if (json) {
            record Line(String about, String name, boolean well, @Nullable String facts,
                    List<Record> findings) {}
            new JsonLines(out).write(new Line(kind.toString(), name == null ? "" : name, explanation.isWell(),
                    explanation.isWell() ? explanation.facts() : null,
                    explanation.findings().stream().map(FindingOutput::json).toList()));
            return;
        }
        if (explanation.isWell())
            out.println(ConsoleText.sanitize(explanation.facts()));
        FindingOutput.print(explanation.findings(), out);
    }
}
