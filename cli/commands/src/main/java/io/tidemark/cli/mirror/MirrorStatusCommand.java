package io.tidemark.cli.mirror;

import io.tidemark.cli.Converters;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.mirror.MirrorClient;
import io.tidemark.common.admin.mirror.MirrorReport;
import io.tidemark.common.admin.mirror.MirrorView;
import io.tidemark.common.admin.text.JsonLines;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists mirrors, or shows one. */
@Command(name = "status", aliases = {"list",
    "ls"}, description = "Lists the mirrors with their lag, or shows the partitions and findings of one. "
            + "The exit code is 1 if one does not copy everything.", footer = {"", "Examples:",
                "  tidemark mirror status", "  tidemark mirror status old --wait 60s"})
final class MirrorStatusCommand extends TargetCommand {
    private static final long POLL_MS = 500;

    @Parameters(paramLabel = "NAME", arity = "0..1")
    private @Nullable String name;

    @Mixin
    private TopicFilterOption topics;

    @Option(names = "--wait", paramLabel = "TIME", converter = Converters.ToDuration.class, description = "Wait up to this long for exit code 0.")
    private Duration limit = Duration.ZERO;

    @Option(names = "--json", description = "One JSON object per line for each mirror; what is unknown is null.")
    private boolean json;

    @Override
    int run(MirrorClient mirrors) throws CommandException {
        long deadlineMs = mirrors.transport().monotonicMs() + limit.toMillis();
        List<MirrorReport> reports = read(mirrors);
        while (!areHealthy(reports) && mirrors.transport().monotonicMs() < deadlineMs) {
            mirrors.transport().pause(POLL_MS);
            reports = read(mirrors);
        }
        if (json)
            reports.forEach(new JsonLines(out())::write);
        else if (name == null)
            MirrorOutput.printList(reports, out());
        else
            MirrorOutput.print(reports.getFirst(), out());
        return areHealthy(reports) ? 0 : 1;
    }

    private List<MirrorReport> read(MirrorClient mirrors) throws CommandException {
        List<MirrorView> views = name == null ? mirrors.list(topics.pattern())
                : List.of(mirrors.describe(name, topics.pattern()));
        return views.stream().map(MirrorReport::of).toList();
    }

    private static boolean areHealthy(List<MirrorReport> reports) {
        return reports.stream().allMatch(MirrorReport::healthy);
    }
}
