package io.tidemark.cli.groups;

import io.tidemark.cli.Converters;
import io.tidemark.cli.GracefulShutdown;
import io.tidemark.cli.Progress;
import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.Position;
import io.tidemark.common.admin.groups.LetterTopics;
import io.tidemark.common.admin.redrive.LetterFilter;
import io.tidemark.common.admin.redrive.RedriveLoop.Wanted;
import io.tidemark.common.admin.redrive.RedriveReport;
import io.tidemark.common.admin.redrive.RedriveRun;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.port.Clock;
import io.tidemark.common.system.SystemClock;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Delivers dead letters to their share group again. */
@Command(name = "redrive", description = "Delivers the dead letters of a share group to that group again, each once, and to no other reader. "
        + "Without --yes it only shows what would be sent.", footer = {"", "Examples:",
            "  tidemark groups redrive packers --dry-run",
            "  tidemark groups redrive packers --topic orders --from 2h --yes"})
public final class RedriveCommand extends ConnectingCommand {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);

    @Parameters(paramLabel = "GROUP")
    private String group;

    @Option(names = "--topic", paramLabel = "TOPIC", description = "Only dead letters that came from this topic; may be repeated.")
    private Set<String> topics = new LinkedHashSet<>();

    @Option(names = "--from", paramLabel = "POSITION", converter = Converters.ToPosition.class, description = "Only dead letters from this position on: "
            + Position.FORMS + ".")
    private @Nullable Position from;

    @Option(names = "--to", paramLabel = "POSITION", converter = Converters.ToPosition.class, description = "Only dead letters before this position.")
    private @Nullable Position to;

    @Option(names = "--reason", paramLabel = "TEXT", description = "Only dead letters with this text in their reason.")
    private @Nullable String reason;

    @Option(names = "--key", paramLabel = "KEY", description = "Only records with this key. Blanks and escapes in JSON do not matter, and a binary key is hex with spaces.")
    private @Nullable String key;

    @Option(names = "--max", paramLabel = "N", description = "Stop after N records.")
    private long max = Long.MAX_VALUE;

    @Option(names = "--dead-letter-topic", paramLabel = "TOPIC", description = "Where the dead letters are (default: all dead-letter topics of the group).")
    private @Nullable String lettersTopic;

    @Option(names = "--append", description = "If a record cannot go to the group alone, as when retention has deleted it, append its copy to the topic. Every group and consumer gets that.")
    private boolean mayAppend;

    @Option(names = "--yes", description = "Confirm sending them.")
    private boolean isSure;

    @Option(names = "--dry-run", description = "Show what would be sent, but send nothing.")
    private boolean dryRun;

    @Option(names = "--json", description = "One JSON object per line for each dead letter.")
    private boolean json;

    @Override
    public Integer call() throws CommandException {
        if (max < 1)
            throw usageError("--max must be at least 1");
        if (mayAppend && isSending()) {
            err().println("Every group and consumer of a topic gets the records that are appended to it.");
            err().flush();
        }
        Clock clock = SystemClock.INSTANCE;
        RedriveReport report;
        try (ClusterClient clusterClient = options.connect();
                Progress progress = new Progress(err(), clock)) {
            report = new RedriveReport(json ? new JsonLines(out()) : null, !isSending(), progress::update,
                    clock);
            RedriveRun run = new RedriveRun(clusterClient,
                    new Wanted(group, new LetterFilter(topics, reason, key), max, mayAppend), from, to,
                    isSending(),
                    clock);
            try (GracefulShutdown _ = new GracefulShutdown(run::stop, STOP_TIMEOUT)) {
                run.run(lettersTopics(clusterClient), report);
            }
        }
        if (!json)
            report.print(out());
        out().flush();
        if (report.needingAppend() > 0)
            err().println(
                    ConsoleText.count(report.needingAppend(), "record") + " cannot go to this group alone."
                            + " With --append, they go to every group and consumer of their topics.");
        return result(report);
    }

    private int result(RedriveReport report) throws CommandException {
        if (!isSure && !dryRun && report.sent() > 0)
            throw new CommandException("Nothing was sent: this would send "
                    + ConsoleText.count(report.sent(), "record") + "; add --yes to confirm");
        if (!dryRun && report.skipped() > 0)
            throw new CommandException(
                    ConsoleText.count(report.skipped(), "dead letter") + " could not be sent back");
        if (report.sent() == 0 && !json)
            out().println("No dead letters to send");
        return 0;
    }

    private List<String> lettersTopics(ClusterClient clusterClient) throws CommandException {
        if (lettersTopic != null)
            return List.of(lettersTopic);
        LetterTopics ofGroup = LetterTopics.read(clusterClient, group);
        if (ofGroup.isDropping() && ofGroup.all().isEmpty())
            throw new CommandException(
                    "The group '" + group + "' has no dead letters: its " + LetterTopics.SETTING
                            + " is empty; --dead-letter-topic names another topic");
        return ofGroup.all();
    }

    private boolean isSending() {
        return isSure && !dryRun;
    }

}
