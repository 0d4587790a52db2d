package io.tidemark.cli.mirror;

import io.tidemark.cli.Converters;
import io.tidemark.cli.Progress;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.mirror.CopiedPartition;
import io.tidemark.common.admin.mirror.MirrorClient;
import io.tidemark.common.admin.mirror.MirrorView;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.Table;
import io.tidemark.common.mirror.CopyProgress;
import io.tidemark.common.mirror.CopyVerification;
import io.tidemark.common.system.SystemClock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Compares the records of read-only topics with the source's. */
@Command(name = "verify", description = "Compares what a read_committed consumer ends up with here and at the source: all records, or "
        + "the last value of each key of a compacted topic. Clients may keep writing.", footer = {"",
            "Example:",
            "  tidemark mirror verify old --topics accounts"})
final class VerifyMirrorCommand extends TargetCommand {
    private static final long POLL_MS = 250;

    /** How long it waits for copies that lag by more than a second; the nodes compare none that lags for long. */
    private static final long CATCH_UP_MS = 30_000;
    private static final long MAX_LAG_MS = 1_000;

    private static final String EQUAL = "equal";
    private static final String DIFFERENT = "different";

    record VerifiedLine(String topic, int partition, String result, Optional<Long> endOffset,
            String problem) {}

    @Parameters(paramLabel = "NAME")
    private String name;

    @Mixin
    private TopicFilterOption topics;

    @Option(names = "--wait", paramLabel = "TIME", converter = Converters.ToDuration.class, description = "Stop waiting for the result after this time (default: 24h).")
    private Duration limit = Duration.ofHours(24);

    @Option(names = "--json", description = "One JSON object per line for each partition.")
    private boolean json;

    @Override
    int run(MirrorClient mirrors) throws CommandException {
        long beganMs = mirrors.transport().monotonicMs();
        MirrorView view = mirrors.describe(name, topics.pattern()).requirePromotable(topics.pattern())
                .requireNotPaused();
        await(mirrors, view, beganMs + Math.min(CATCH_UP_MS, limit.toMillis()), "Catching up: ",
                each -> !each.isHalted()
                        && !(each.isCopying() && each.lagMs().orElse(Long.MAX_VALUE) <= MAX_LAG_MS));
        view = mirrors.verify(name, topics.pattern());
        view.unanswered().forEach(this::note);
        Set<TopicPartition> started = view.partitions().stream().filter(CopiedPartition::isBeingVerified)
                .map(CopiedPartition::id).collect(Collectors.toSet());
        view = await(mirrors, view, beganMs + limit.toMillis(), "Verifying: ",
                CopiedPartition::isBeingVerified);
        List<VerifiedLine> lines = view.partitions().stream()
                .map(each -> line(each, started.contains(each.id()))).toList();
        print(lines);
        return !lines.isEmpty() && lines.stream().allMatch(each -> each.result().equals(EQUAL)) ? 0 : 1;
    }

    private MirrorView await(MirrorClient mirrors, MirrorView first, long deadlineMs, String label,
            Predicate<CopiedPartition> isBusy) throws CommandException {
        try (Progress progress = new Progress(err(), SystemClock.INSTANCE)) {
            for (MirrorView view = first;; view = mirrors.describe(name, topics.pattern())) {
                long busy = view.partitions().stream().filter(isBusy).count();
                if (busy == 0 || mirrors.transport().monotonicMs() >= deadlineMs)
                    return view;
                progress.update(label + ConsoleText.count(busy, "partition"));
                mirrors.transport().pause(POLL_MS);
            }
        }
    }

    /** A result counts only if its comparison has ended after this command's request. */
    private static VerifiedLine line(CopiedPartition copy, boolean wasStarted) {
        CopyVerification last = copy.progress().orElse(CopyProgress.getDefaultInstance()).getVerification();
        if (!wasStarted || last.getRunning())
            return unverified(copy,
                    last.getRunning()
                            ? "The comparison continues; 'tidemark mirror status' will show a difference."
                            : whyNotStarted(copy));
        return switch (last.getResult()) {
            case EQUAL, DIFFERENT -> new VerifiedLine(copy.id().topic(), copy.id().partition(),
                    last.getResult() == CopyVerification.Result.EQUAL ? EQUAL : DIFFERENT,
                    Optional.of(last.getEndOffset()), last.getProblem());
            case INCONCLUSIVE -> unverified(copy, last.getProblem());
            case UNVERIFIED, UNRECOGNIZED ->
                unverified(copy, "Its leader has changed, or it has passed another gap: repeat the command.");
        };
    }

    private static String whyNotStarted(CopiedPartition copy) {
        return copy.isCopying() ? "It lags, or too many partitions are queued: repeat the command."
                : copy.text();
    }

    private static VerifiedLine unverified(CopiedPartition copy, String why) {
        return new VerifiedLine(copy.id().topic(), copy.id().partition(), "unverified", Optional.empty(),
                why);
    }

    private void print(List<VerifiedLine> lines) {
        if (json) {
            lines.forEach(new JsonLines(out())::write);
        } else {
            Table table = new Table("TOPIC", "PARTITION", "RESULT", "UP TO OFFSET", "PROBLEM");
            lines.forEach(each -> table.row(each.topic(), each.partition(), each.result(),
                    each.endOffset().orElse(null), each.problem()));
            table.print(out(), "");
            out().println("%d of %s equal".formatted(
                    lines.stream().filter(each -> each.result().equals(EQUAL)).count(),
                    ConsoleText.count(lines.size(), "partition")));
        }
        List<String> differing = lines.stream().filter(each -> each.result().equals(DIFFERENT))
                .map(VerifiedLine::topic).distinct().toList();
        if (!differing.isEmpty())
            note("To copy them again: tidemark mirror recopy %s --topics '%s'".formatted(name,
                    NamePattern.of(differing)));
    }
}
