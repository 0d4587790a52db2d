package io.tidemark.cli.completion;

import io.tidemark.cli.ConsoleCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Prints the script that completes this program's command lines. */
@Command(name = "completion", description = "Prints a shell completion script for commands, options, values, and the names of "
        + "topics, groups and brokers.", footer = {"", "Examples:", "  eval \"$(tidemark completion bash)\"",
            "  tidemark completion zsh > \"${fpath[1]}/_tidemark\""})
public final class CompletionCommand extends ConsoleCommand {
    @Parameters(paramLabel = "SHELL", description = "bash or zsh.")
    private CompletedShell shell;

    @Override
    public Integer call() {
        out().print(shell.script(CompletionModel.of(spec.root())));
        return 0;
    }
}
