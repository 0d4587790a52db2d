package io.tidemark.cli.mirror;

import io.tidemark.cli.Converters;
import io.tidemark.cli.Progress;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.mirror.CopiedPartition;
import io.tidemark.common.admin.mirror.MirrorClient;
import io.tidemark.common.admin.mirror.MirrorView;
import io.tidemark.common.admin.mirror.PromotionObstacle;
import io.tidemark.common.admin.mirror.PromotionWait;
import io.tidemark.common.admin.mirror.SourceEnds;
import io.tidemark.common.admin.schedules.ScheduleTopics;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.Table;
import io.tidemark.common.mirror.CopyProgress;
import io.tidemark.common.system.SystemClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Makes mirrored topics writable once they are equal to the source's. */
@Command(name = "promote", description = "Waits until the source's writers have stopped and everything is copied, then makes the "
        + "topics writable. It can be started before the writers stop. Without --topics the mirror ends.", footer = {
            "", "Examples:",
            "  tidemark mirror promote old --dry-run",
            "  tidemark mirror promote old --yes --json > promoted.jsonl"})
final class PromoteCommand extends MirrorChangeCommand {
    private static final int MAX_SHOWN_OBSTACLES = 20;

    @Mixin
    private TopicFilterOption topics;

    @Option(names = "--yes", description = "Confirm that the copying of these topics ends for good.")
    private boolean isSure;

    @Option(names = "--wait", paramLabel = "TIME", converter = Converters.ToDuration.class, description = "Give up after this time (default: 10m).")
    private Duration limit = Duration.ofMinutes(10);

    @Option(names = "--quiet-period", paramLabel = "TIME", converter = Converters.ToDuration.class, description = "Writers count as stopped after this time without a write (default: 1s).")
    private Duration quiet = Duration.ofSeconds(1);

    @Option(names = "--accept-findings", description = "Promote in spite of blocking findings. Lag and copies that differ are never accepted.")
    private boolean acceptsFindings;

    @Option(names = "--accept-members", description = "Do not wait until the groups have no members at the source. Stopped Kafka Streams and static members stay until their sessions expire.")
    private boolean acceptsMembers;

    @Option(names = "--json", description = "One JSON object per line for each partition, with the offset at which writes here begin.")
    private boolean json;

    @Override
    int run(MirrorClient mirrors) throws CommandException {
        PromotionWait wait = new PromotionWait(mirrors, confirm(mirrors), topics.pattern(), quiet, limit,
                finding -> acceptsFindings || (acceptsMembers && finding.isOfMembers()));
        List<PromotionObstacle> obstacles = survey(wait);
        boolean isBlocked = obstacles.stream().anyMatch(PromotionObstacle::isLasting);
        Map<String, Boolean> schedules = mirrors.transport().scheduleTopics(wait.view().readOnlyNames());
        boolean deliversTwice = noteRunningSchedulers(schedules) && !acceptsFindings;
        if (dryRun) {
            print(wait);
            notePaused(schedules.keySet());
            return isBlocked || deliversTwice ? 1 : 0;
        }
        if (deliversTwice)
            throw new CommandException(
                    "Nothing was promoted: pause the schedules at the source first, or add --accept-findings");
        requireNoDifference(wait.view());
        if (isBlocked)
            note("Fix what is blocked before you stop the clients, or the promotion may not finish.");
        try (Progress progress = new Progress(err(), SystemClock.INSTANCE)) {
            wait.await(reason -> progress.update("Waiting: " + reason));
        }
        mirrors.promote(wait.view(), topics.pattern(), false);
        try {
            mirrors.awaitWritable(wait.view(), topics.pattern());
        } finally {
            // The offsets are stored nowhere else.
            print(wait);
        }
        wait.view().findings().forEach(each -> MirrorOutput.print(each, err()));
        notePaused(schedules.keySet());
        requireNoLaterWrites(mirrors, wait);
        return 0;
    }

    /** Returns whether the source still delivers schedules. A copy has the configs of its source. */
    private boolean noteRunningSchedulers(Map<String, Boolean> isPausedByTopic) {
        isPausedByTopic.forEach((topic, isPaused) -> {
            if (!isPaused)
                note("%s: both clusters would deliver the schedules of %s. Run '%s' at the source, and resume here after the promotion."
                        .formatted(acceptsFindings ? "WARNING" : "Blocked", topic,
                                ScheduleTopics.pauseCommand(topic)));
        });
        return isPausedByTopic.containsValue(false);
    }

    private List<PromotionObstacle> survey(PromotionWait wait) throws CommandException {
        List<PromotionObstacle> obstacles;
        try (Progress progress = new Progress(err(), SystemClock.INSTANCE)) {
            obstacles = wait.survey(dryRun, reason -> progress.update("Verifying: " + reason));
        }
        obstacles.stream().filter(each -> dryRun || each.isLasting())
                .sorted(Comparator.comparing(each -> !each.isLasting()))
                .limit(MAX_SHOWN_OBSTACLES)
                .forEach(each -> note((each.isLasting() ? "Blocked: " : "Would wait: ") + each.text()));
        if (dryRun)
            wait.view().findings().stream().filter(each -> !each.blocking())
                    .forEach(each -> MirrorOutput.print(each, err()));
        warnOfDeletedRecords(wait);
        return obstacles;
    }

    /** Waiting would tell the operator to stop the clients, although the topics must first be copied again. */
    private void requireNoDifference(MirrorView view) throws CommandException {
        List<String> differing = view.partitions().stream().filter(CopiedPartition::isDifferent)
                .map(each -> each.id().topic()).distinct().toList();
        if (!differing.isEmpty())
            throw new CommandException(
                    "Nothing was promoted, since a copy differs from its source; run: tidemark mirror recopy %s --topics '%s'"
                            .formatted(name, NamePattern.of(differing)));
    }

    private MirrorView confirm(MirrorClient mirrors) throws CommandException {
        MirrorView view = mirrors.describe(name, topics.pattern()).requirePromotable(topics.pattern())
                .requireNotPaused();
        if (!dryRun && !isSure)
            throw new CommandException(
                    "Nothing was promoted: %s would become writable, and no longer be copied; add --yes to confirm"
                            .formatted(ConsoleText.count(view.readOnlyTopics().size(), "topic")));
        return view;
    }

    /** No obstacle, since equal retention settings do not delete at the same moment. */
    private void warnOfDeletedRecords(PromotionWait wait) {
        List<String> missing = new ArrayList<>();
        for (CopiedPartition copy : wait.view().partitions()) {
            long here = copy.progress().map(CopyProgress::getLogStartOffset).orElse(0L);
            long there = wait.source().starts().getOrDefault(copy.id(), here);
            if (there < here)
                missing.add(
                        "Only the source has offsets %d to %d of %s".formatted(there, here - 1, copy.id()));
        }
        missing.stream().limit(MAX_SHOWN_OBSTACLES).forEach(this::note);
        if (!missing.isEmpty())
            note("WARNING: retention has deleted more here than at the source in "
                    + ConsoleText.count(missing.size(), "partition")
                    + "; if you need those records, run 'tidemark mirror recopy' before the promotion");
    }

    private void print(PromotionWait wait) {
        record Line(String topic, int partition, long offset, boolean dryRun) {}
        List<Line> lines = wait.source().partitions().entrySet().stream()
                .map(each -> new Line(each.getKey().topic(), each.getKey().partition(),
                        each.getValue().highWatermark(), dryRun))
                .toList();
        if (json) {
            lines.forEach(new JsonLines(out())::write);
        } else {
            out().println((dryRun ? "This would promote " : "Promoted ")
                    + ConsoleText.count(wait.view().readOnlyTopics().size(), "topic"));
            Table table = new Table("TOPIC", "PARTITION", "NEXT OFFSET");
            lines.forEach(each -> table.row(each.topic(), each.partition(), each.offset()));
            table.print(out(), "  ");
        }
        out().flush();
    }

    private void requireNoLaterWrites(MirrorClient mirrors, PromotionWait wait) throws CommandException {
        SourceEnds later;
        try {
            later = mirrors.sourceEnds(name, topics.pattern()).of(wait.view().readOnlyNames());
        } catch (CommandException e) {
            throw new CommandException(
                    "The topics are promoted, but it is unknown whether the source got later writes: "
                            + e.getMessage(),
                    e);
        }
        List<TopicPartition> written = later.changedSince(wait.source());
        written.forEach(each -> note(
                "WARNING: %s was promoted at offset %s, and now ends at %s at the source".formatted(each,
                        MirrorOutput.number(wait.source().highWatermark(each)),
                        MirrorOutput.number(later.highWatermark(each)))));
        if (!written.isEmpty())
            throw new CommandException(
                    "The topics are promoted, but THE SOURCE GOT LATER WRITES, which may be missing here; stop its"
                            + " writers, and copy those records with 'tidemark consume' and 'tidemark produce'");
    }
}
