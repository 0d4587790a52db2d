package io.tidemark.cli.verify;

import io.tidemark.cli.ConsoleCommand;
import io.tidemark.cli.Converters;
import io.tidemark.cli.GracefulShutdown;
import io.tidemark.cli.Progress;
import io.tidemark.cli.StopSignal;
import io.tidemark.cli.Synonym;
import io.tidemark.cli.cluster.ClusterOptions;
import io.tidemark.cli.verify.history.HistoryWriter;
import io.tidemark.cli.verify.workload.RecordShape;
import io.tidemark.cli.verify.workload.Tally;
import io.tidemark.cli.verify.workload.WorkloadPlan;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.JsonLines.Inline;
import io.tidemark.common.system.IoReason;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Verifies that a cluster keeps its promises to clients, on topics of its own. */
@Command(name = "verify", description = "Runs producers, consumers and transactions on temporary topics, and checks their "
        + "history. Exits with 0 if no record was lost, duplicated, changed or reordered.", subcommands = {
            CheckHistoryCommand.class, ClientCommand.class, FinalReadCommand.class}, footer = {"",
                "Examples:", "  tidemark verify",
                "  tidemark verify --duration 10m --rate 1000 --history run-1"})
public final class VerifyCommand extends ConsoleCommand {
    private static final int MAX_RATE = 20_000;

    /** The most records that a run sends: what the checker can hold in memory. */
    private static final long MAX_RECORDS = 3_000_000;

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(60);
    private static final int RECORD_BYTES = 100;
    private static final int GROUPS = 2;

    @Mixin
    private ClusterOptions options;

    @Option(names = "--duration", paramLabel = "TIME", defaultValue = "30s", converter = Converters.ToDuration.class, description = "How long the clients run (default: 30s).")
    private Duration duration;

    @Option(names = "--rate", paramLabel = "N", defaultValue = "200", description = "Records per second, of all producers together (default: 200).")
    private int rate;

    @Option(names = "--replicas", paramLabel = "N", description = "The replication factor (default: the cluster's).")
    private @Nullable Short replicas;

    @Option(names = "--keep", description = "Keep the topics and groups.")
    private boolean isKept;

    @Option(names = "--history", paramLabel = "DIR", description = "Keep the history in this directory; 'tidemark verify check DIR' checks it again.")
    private @Nullable Path history;

    @Mixin
    private ReportOption report;

    @Option(names = "--json", description = "One JSON object.")
    private boolean json;

    @Option(names = "--replication-factor", hidden = true, description = "--replicas=VALUE", preprocessor = Synonym.class)
    @Nullable
    String replicationFactor;

    @Override
    public Integer call() throws CommandException {
        if (rate < 1 || rate > MAX_RATE || rate * duration.toSeconds() > MAX_RECORDS)
            throw usageError("--rate must be 1 to %,d, and at most %,d records are sent"
                    .formatted(MAX_RATE, MAX_RECORDS));
        StopSignal interrupted = new StopSignal();
        try (GracefulShutdown _ = new GracefulShutdown(interrupted::request, STOP_TIMEOUT);
                ClusterClient cluster = options.connect();
                HistoryDirectory directory = HistoryDirectory.open(history, err())) {
            Tally tally = new Tally();
            run(cluster, directory, tally, interrupted);
            if (interrupted.isRequested())
                throw new CommandException("Interrupted before completion; nothing was checked");
            Verdict verdict = Verdict.of(directory.directory());
            if (!verdict.isGood())
                directory.keep();
            print(tally, verdict);
            report.write(directory.directory(), verdict.result(), "Cluster",
                    "tidemark verify --duration %ds --rate %d".formatted(duration.toSeconds(), rate));
            return verdict.exitCode();
        }
    }

    private void run(ClusterClient cluster, HistoryDirectory directory, Tally tally, StopSignal interrupted)
            throws CommandException {
        String prefix = "tidemark-verify-" + Long.toHexString(SystemRandomness.INSTANCE.nextLong());
        WorkloadPlan plan = new WorkloadPlan(List.of(prefix + "-a", prefix + "-b"), prefix, "client", rate,
                new RecordShape(RECORD_BYTES, null), -1, GROUPS, SystemRandomness.INSTANCE.nextLong());
        try (HistoryWriter writer = directory.writer();
                OwnTopics topics = new OwnTopics(cluster, tally, isKept, err());
                Progress progress = new Progress(err(), SystemClock.INSTANCE)) {
            VerifyRun run = new VerifyRun(cluster, writer, plan, tally, interrupted);
            run.requireCoordinators();
            for (String each : plan.topics())
                topics.create(each, replicas);
            err().println("Writing to the new topics '%s'%s".formatted(String.join("' and '", plan.topics()),
                    isKept ? "" : ", which are deleted at the end"));
            run.load(duration, progress);
            if (!interrupted.isRequested())
                run.readAll();
        } catch (IOException e) {
            throw new CommandException("Failed to write the history (" + IoReason.of(e) + ")", e);
        }
    }

    private void print(Tally tally, Verdict verdict) {
        if (json) {
            record Line(long clients, int groups, long committedTransactions, long abortedTransactions,
                    long unknown, @Inline Record verdict) {}
            new JsonLines(out())
                    .write(new Line(tally.clients(), tally.groups().size(), tally.committedTransactions(),
                            tally.abortedTransactions(), tally.unknown(), verdict.json()));
            return;
        }
        out().println("%s in %s for %d s: %s committed, %s aborted%s".formatted(
                ConsoleText.count(tally.clients(), "client"),
                ConsoleText.count(tally.groups().size(), "group"),
                duration.toSeconds(), ConsoleText.count(tally.committedTransactions(), "transaction"),
                ConsoleText.number(tally.abortedTransactions()), tally.unknown() == 0 ? ""
                        : ", " + ConsoleText.count(tally.unknown(), "operation")
                                + " without a known result"));
        verdict.print(out());
    }
}
