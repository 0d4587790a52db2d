package io.tidemark.cli.verify;

import io.tidemark.cli.verify.check.CheckResult;
import io.tidemark.cli.verify.report.ReportPage;
import io.tidemark.cli.verify.report.ReportedRun;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.ConsoleText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option for a page about the run. */
final class ReportOption {
    @Option(names = "--report", paramLabel = "FILE", description = "Also write an HTML page with the latency, throughput and outages of the run, and the anomalies.")
    private @Nullable Path file;

    /**
     * Writes the page, if it is wanted.
     *
     * @param system what was tested
     * @param command the command that does it again
     */
    void write(Path history, CheckResult result, String system, String command) throws CommandException {
        Path to = file;
        if (to == null)
            return;
        Map<String, String> facts = Map.of("Operations", ConsoleText.number(result.operations()));
        try {
            ReportPage.write(to, "tidemark verify",
                    List.of(ReportedRun.read(history, result, system, facts, command, List.of())));
        } catch (IOException e) {
            throw new CommandException("Failed to write the report '%s' (%s)"
                    .formatted(ConsoleText.sanitize(to.toString()), e.getClass().getSimpleName()), e);
        }
    }
}
