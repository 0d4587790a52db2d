package io.tidemark.cli.brokers;

import io.tidemark.cli.Converters;
import io.tidemark.cli.cluster.ClusterWait;
import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.health.read.SafetyReader;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Option;

/** A command that answers with its exit code whether an operation is safe. If it cannot tell, the answer is no. */
abstract class SafetyCommand extends ConnectingCommand {
    @Option(names = "--json", description = "One JSON object.")
    private boolean json;

    @Option(names = "--wait", paramLabel = "TIME", converter = Converters.ToDuration.class, description = "Wait up to this long, such as 60s, until the answer is yes.")
    private Duration patience = Duration.ZERO;

    /** Names the operation, such as "stop node 3". */
    abstract String operation();

    abstract List<String> reasonsAgainst(SafetyReader reader) throws CommandException;

    @Override
    public final Integer call() throws CommandException {
        record Answer(boolean safe, List<String> reasons) {}
        List<String> reasons = ClusterWait.until(this::ask, each -> each.stream().findFirst(), patience,
                err());
        if (json) {
            new JsonLines(out()).write(new Answer(reasons.isEmpty(), reasons));
        } else {
            out().println((reasons.isEmpty() ? "It is safe to " : "It is not safe to ") + operation());
            reasons.forEach(each -> out().println("  " + ConsoleText.sanitize(each)));
        }
        return reasons.isEmpty() ? 0 : 1;
    }

    private List<String> ask() {
        try {
            return options.diagnose(client -> reasonsAgainst(new SafetyReader(client)));
        } catch (CommandException e) {
            return List.of("The state of the cluster is unknown: " + e.getMessage());
        }
    }
}
