package io.tidemark.cli.mirror;

import io.tidemark.common.admin.schedules.ScheduleTopics;
import io.tidemark.common.admin.text.ConsoleText;
import java.util.Collection;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that changes one mirror. */
abstract class MirrorChangeCommand extends TargetCommand {
    @Parameters(paramLabel = "NAME")
    String name;

    @Option(names = "--dry-run", description = "Show what would happen, but change nothing.")
    boolean dryRun;

    /** Says how to resume the topics with schedules, which the controllers pause when they make them writable. */
    final void notePaused(Collection<String> topics) {
        topics.forEach(each -> note(
                "The schedules of %s begin paused. Once that topic and its targets are writable, run '%s' in this cluster only."
                        .formatted(each, ScheduleTopics.resumeCommand(each))));
    }

    /** Prints the outcome, given a participle such as "paused". */
    final void conclude(String done) {
        out().println(
                ConsoleText.sanitize("Mirror '%s' %s %s".formatted(name, dryRun ? "would be" : "is", done)));
    }
}
