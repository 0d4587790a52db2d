package io.tidemark.cli.schedules;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.mirror.MirrorClient;
import io.tidemark.common.admin.schedules.ScheduleClient;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.text.Printable;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lifts the pause of a topic with schedules. */
@Command(name = "resume", description = "Lifts the pause of a topic, as after a restore or a failover. It first ends the pending schedules that their targets already have, which reads the targets.", footer = {
    "", "Example:", "  tidemark schedules resume schedules"})
final class ResumeSchedulesCommand extends ConnectingCommand {
    private static final int MAX_NAME_CHARS = 249;

    /** The output of {@code --json}. */
    private record ResumedTopic(String topic, long alreadyDelivered, boolean dryRun) {}

    @Parameters(paramLabel = "TOPIC", description = "The topic with the schedules, not their target.")
    private String topic;

    @Option(names = "--dry-run", description = "Only count the schedules that were already delivered.")
    private boolean isDryRun;

    @Option(names = "--accept-unchecked-targets", description = "Resume even if a target does not exist or is a read-only copy. It may then get schedules twice.")
    private boolean acceptsUncheckedTargets;

    @Option(names = "--json", description = "One JSON object.")
    private boolean json;

    @Override
    public Integer call() throws CommandException {
        try (ClusterClient cluster = options.connectForChange()) {
            print(ScheduleClient.open(cluster, topic, SystemClock.INSTANCE).resume(isDryRun,
                    targets -> requireComplete(cluster, targets)));
        }
        return 0;
    }

    /** An undelete, a restore or a mirror may still bring deliveries that the search would miss. */
    private void requireComplete(ClusterClient cluster, Set<String> targets) throws CommandException {
        if (acceptsUncheckedTargets)
            return;
        Set<String> visible = Set.copyOf(cluster.topicNames(true));
        refuseAny(targets.stream().filter(each -> !visible.contains(each)),
                "is hidden from you or does not exist", "Undelete or restore it first");
        refuseAny(MirrorClient.of(cluster).list("").stream().flatMap(each -> each.readOnlyNames().stream())
                .filter(targets::contains), "is still a read-only copy", "Promote it or fail it over first");
    }

    private static void refuseAny(Stream<String> targets, String state, String remedy)
            throws CommandException {
        Optional<String> first = targets.findFirst();
        if (first.isPresent())
            throw new CommandException(
                    ("Nothing was resumed. A target %s: %s. %s, or add --accept-unchecked-targets,"
                            + " with which it may get schedules twice")
                            .formatted(state, Printable.of(first.get(), MAX_NAME_CHARS), remedy));
    }

    private void print(long repeated) {
        if (json)
            new JsonLines(out()).write(new ResumedTopic(topic, repeated, isDryRun));
        else
            out().println((isDryRun ? "This would resume" : "Resumed") + " the schedules of " + topic
                    + (repeated == 0 ? ""
                            : ", except " + ConsoleText.number(repeated) + " that the targets already have"));
    }
}
