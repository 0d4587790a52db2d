package io.tidemark.cli.schedules;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.schedules.CancelOutcome;
import io.tidemark.common.admin.schedules.ScheduleClient;
import io.tidemark.common.admin.schedules.ScheduleLine;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.system.SystemClock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Cancels schedules by their ids. */
@Command(name = "cancel", description = "Cancels pending schedules. Exits with 1 if one was not pending, or may have been delivered.", footer = {
    "", "Example:", "  tidemark schedules cancel schedules reminder-17"})
final class CancelSchedulesCommand extends ConnectingCommand {
    @Mixin
    IdFormatOption idFormat;

    @Parameters(index = "0", paramLabel = "TOPIC", description = "The topic with the schedules, not their target.")
    private String topic;

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "ID", description = "The ids, as 'schedules list' shows them.")
    List<String> ids = List.of();

    @Option(names = "--dry-run", description = "Only show which of them are pending.")
    private boolean isDryRun;

    @Override
    public Integer call() throws CommandException {
        boolean isComplete = true;
        try (ClusterClient cluster = options.connect()) {
            ScheduleClient client = ScheduleClient.open(cluster, topic, SystemClock.INSTANCE);
            for (String id : ids)
                isComplete &= isDryRun ? preview(client, id) : cancel(client, id);
        }
        return isComplete ? 0 : 1;
    }

    private boolean preview(ScheduleClient client, String id) throws CommandException {
        Optional<ScheduleLine> pending = client.find(idFormat.parse(id, client));
        print(pending.map(each -> "This would cancel the schedule %s, which is due at %s for %s"
                .formatted(id, Instant.ofEpochMilli(each.dueMs()), each.targetText()))
                .orElse(CancelOutcome.NOT_PENDING.sentence(id)));
        return pending.isPresent();
    }

    private boolean cancel(ScheduleClient client, String id) throws CommandException {
        CancelOutcome outcome = client.cancel(idFormat.parse(id, client));
        print(outcome.sentence(id));
        return outcome == CancelOutcome.CANCELLED;
    }

    private void print(String sentence) {
        out().println(ConsoleText.sanitize(sentence));
        out().flush();
    }
}
