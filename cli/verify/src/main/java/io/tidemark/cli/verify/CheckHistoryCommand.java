package io.tidemark.cli.verify;

import io.tidemark.cli.ConsoleCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.ShellWord;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks a history that was kept. */
@Command(name = "check", description = "Checks the history of an earlier run again. Needs no cluster. Exits with 1 if a "
        + "guarantee was violated.", footer = {
            "", "Examples:", "  tidemark verify --history run-1",
            "  tidemark verify check run-1 --report run-1.html"})
final class CheckHistoryCommand extends ConsoleCommand {
    @Parameters(paramLabel = "DIR", description = "The directory of the history.")
    private Path directory;

    @Mixin
    private ReportOption report;

    @Option(names = "--json", description = "One JSON object.")
    private boolean json;

    @Override
    public Integer call() throws CommandException {
        Verdict verdict = Verdict.of(directory);
        if (json)
            new JsonLines(out()).write(verdict.json());
        else
            verdict.print(out());
        report.write(directory, verdict.result(), "History",
                "tidemark verify check " + ShellWord.of(directory));
        return verdict.exitCode();
    }
}
