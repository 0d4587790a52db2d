package io.tidemark.cli.mirror;

import io.tidemark.common.admin.text.ConsoleText;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that changes one mirror. */
abstract class MirrorChangeCommand extends TargetCommand {
    @Parameters(paramLabel = "NAME")
    String name;

    @Option(names = "--dry-run", description = "Show what would happen, but change nothing.")
    boolean dryRun;

    /** Prints the outcome, given a participle such as "paused". */
    final void conclude(String done) {
        out().println(
                ConsoleText.sanitize("Mirror '%s' %s %s".formatted(name, dryRun ? "would be" : "is", done)));
    }
}
