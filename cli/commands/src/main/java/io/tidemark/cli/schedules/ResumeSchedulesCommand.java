package io.tidemark.cli.schedules;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.schedules.ScheduleClient;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.system.SystemClock;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lifts the pause of a topic with schedules. */
@Command(name = "resume", description = "Lifts the pause of a topic, as after a restore or a failover. It first ends the pending schedules that their targets already have, which reads the targets.", footer = {
    "", "Example:", "  tidemark schedules resume schedules"})
final class ResumeSchedulesCommand extends ConnectingCommand {
    @Parameters(paramLabel = "TOPIC", description = "The topic with the schedules, not their target.")
    private String topic;

    @Option(names = "--dry-run", description = "Only count the schedules that were already delivered.")
    private boolean isDryRun;

    @Option(names = "--accept-unchecked-targets", description = "Resume even if a target does not exist or is a read-only copy. It may then get schedules twice.")
    private boolean acceptsUncheckedTargets;

    @Override
    public Integer call() throws CommandException {
        try (ClusterClient cluster = options.connectForChange()) {
            long repeated = ScheduleClient.open(cluster, topic, SystemClock.INSTANCE).resume(isDryRun,
                    acceptsUncheckedTargets);
            out().println((isDryRun ? "This would resume" : "Resumed") + " the schedules of " + topic
                    + (repeated == 0 ? ""
                            : ", except " + ConsoleText.number(repeated) + " that the targets already have"));
        }
        return 0;
    }
}
