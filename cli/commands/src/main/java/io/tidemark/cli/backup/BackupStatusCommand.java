package io.tidemark.cli.backup;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.backup.BackupCoordinator;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.status.BackupStatus;
import java.time.Instant;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows the state of the backup, without reaching the store. */
@Command(name = "status", description = "Shows the newest restore point. Exits with 1 if there is none, if the last attempt has failed, or if lost objects are not replaced yet.", footer = {
    "", "Example:", "  tidemark backup status"})
final class BackupStatusCommand extends ConnectingCommand {
    record BackupLine(String url, long intervalMs, long retentionMs, boolean storesSecrets, int coordinator,
            Optional<String> newestPoint,
            Optional<Long> timeMs, Optional<Long> ageMs, Optional<String> running, Optional<String> problem,
            int restoringTopics, Optional<String> damage, Optional<String> earlierDamage,
            Optional<String> newHistory, Optional<String> secondWriter, Optional<String> longerRetention) {}

    @Option(names = "--json", description = "One JSON object.")
    private boolean json;

    @Override
    public Integer call() throws CommandException {
        try (ClusterClient cluster = options.connect()) {
            BackupLine line = lineOf(new BackupCoordinator(cluster).status());
            if (json)
                new JsonLines(out()).write(line);
            else
                print(line);
            return line.newestPoint().isPresent() && line.problem().isEmpty() && line.damage().isEmpty() ? 0
                    : 1;
        }
    }

    private static BackupLine lineOf(BackupStatus status) {
        Optional<String> newest = unlessEmpty(status.getNewestPoint());
        return new BackupLine(status.getUrl(), status.getIntervalMs(), status.getRetentionMs(),
                status.getStoresSecrets(),
                status.getCoordinatorId(), newest, newest.map(_ -> status.getNewestTimeMs()),
                newest.map(_ -> status.getNewestAgeMs()),
                status.hasRunning() ? Optional.of(BackupJobCommand.describe(status.getRunning()))
                        : Optional.empty(),
                unlessEmpty(status.getProblem()), status.getRestoringTopicCount(),
                unlessEmpty(status.getDamage()),
                unlessEmpty(status.getEarlierDamage()), unlessEmpty(status.getNewHistory()),
                unlessEmpty(status.getSecondWriter()), unlessEmpty(status.getLongerRetention()));
    }

    private static Optional<String> unlessEmpty(String text) {
        return Optional.of(text).filter(each -> !each.isEmpty());
    }

    private void print(BackupLine line) {
        row("Store", line.url());
        row("Schedule",
                (line.intervalMs() > 0 ? "every " + Wording.duration(line.intervalMs()) : "on request")
                        + ", by broker " + line.coordinator());
        row("Retention", line.retentionMs() < 0 ? "unlimited" : Wording.duration(line.retentionMs()));
        row("Secrets", line.storesSecrets() ? "encrypted"
                : "left out; set backup.passphrase to save users and mirrors");
        row("Newest point",
                line.newestPoint()
                        .map(name -> name + " of " + Instant.ofEpochMilli(line.timeMs().orElseThrow())
                                + ", " + Wording.duration(line.ageMs().orElseThrow()) + " old")
                        .orElse("none"));
        line.running().ifPresent(each -> row("Running", each));
        line.problem().ifPresent(each -> row("Problem", each));
        line.damage().ifPresent(each -> row("Damage", each));
        line.earlierDamage().ifPresent(each -> row("Older points", each));
        line.newHistory().ifPresent(each -> row("New history", each));
        line.secondWriter().ifPresent(each -> row("Second writer", each));
        line.longerRetention().ifPresent(each -> row("Kept longer", each));
        if (line.restoringTopics() > 0)
            row("Restore", ConsoleText.count(line.restoringTopics(), "topic")
                    + " unfinished; if no restore is running, repeat its command");
    }

    private void row(String label, String text) {
        out().println("%-14s%s".formatted(label, ConsoleText.sanitize(text)));
    }
}
