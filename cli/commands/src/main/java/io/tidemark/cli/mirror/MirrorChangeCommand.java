package io.tidemark.cli.mirror;

import io.tidemark.common.admin.schedules.ScheduleTopics;
import io.tidemark.common.admin.text.ConsoleText;
import java.util.Map;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that changes one mirror. */
abstract class MirrorChangeCommand extends TargetCommand {
    @Parameters(paramLabel = "NAME")
    String name;

    @Option(names = "--dry-run", description = "Show what would happen, but change nothing.")
    boolean dryRun;

    /** Says how to resume the copies that have taken over a pause of their schedules. */
    final void notePaused(Map<String, Boolean> isPausedByTopic) {
        isPausedByTopic.forEach((topic, isPaused) -> {
            if (isPaused)
                note("The schedules of %s stay paused. Once the topic is writable, run '%s' in this cluster only."
                        .formatted(topic, ScheduleTopics.resumeCommand(topic)));
        });
    }

    /** Prints the outcome, given a participle such as "paused". */
    final void conclude(String done) {
        out().println(
                ConsoleText.sanitize("Mirror '%s' %s %s".formatted(name, dryRun ? "would be" : "is", done)));
    }
}
