package io.tidemark.cli.mirror;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.mirror.CopiedPartition;
import io.tidemark.common.admin.mirror.MirrorClient;
import io.tidemark.common.admin.mirror.MirrorReport;
import io.tidemark.common.admin.mirror.MirrorView;
import io.tidemark.common.admin.mirror.OptionalNumbers;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.Wording;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Makes mirrored topics writable as they are. */
@Command(name = "failover", description = "Makes the topics writable at once, without the source. What was not copied is missing, "
        + "and open transactions are aborted. Without --topics the mirror ends.", footer = {"", "Examples:",
            "  tidemark mirror failover standby --dry-run", "  tidemark mirror failover standby --yes"})
final class FailoverCommand extends MirrorChangeCommand {
    @Mixin
    private TopicFilterOption topics;

    @Option(names = "--yes", description = "Confirm the loss of what was not copied.")
    private boolean isSure;

    @Option(names = "--json", description = "The mirror's last status as one JSON object.")
    private boolean json;

    @Override
    int run(MirrorClient mirrors) throws CommandException {
        MirrorView view = mirrors.describe(name, topics.pattern()).requirePromotable(topics.pattern());
        if (json)
            new JsonLines(out()).write(MirrorReport.of(view));
        else
            MirrorOutput.print(MirrorReport.of(view), out());
        note(missing(view.partitions()));
        note("Open transactions are aborted. One whose commit has reached only some partitions here stays partly visible.");
        notePaused(mirrors.transport().scheduleTopics(view.readOnlyNames()).keySet());
        if (dryRun)
            return 0;
        if (!isSure)
            throw new CommandException(
                    "Nothing was changed: if the source runs, 'tidemark mirror promote' loses nothing; add --yes to fail over");
        mirrors.promote(view, topics.pattern(), true);
        mirrors.awaitWritable(view, topics.pattern());
        note("Made " + ConsoleText.count(view.readOnlyTopics().size(), "topic")
                + " writable. Keep clients away from the source if it returns.");
        return 0;
    }

    private static String missing(List<CopiedPartition> copies) {
        long known = copies.stream().flatMap(each -> each.lagRecords().stream()).mapToLong(Long::longValue)
                .sum();
        long unknown = copies.stream().filter(each -> each.lagRecords().isEmpty()).count();
        String records = ConsoleText.count(known, "record");
        if (unknown == 0)
            return "Missing here: " + records + ", and all later writes to the source.";
        return "Missing here: %san unknown number of records in %s%s.".formatted(
                known == 0 ? "" : records + ", and ", ConsoleText.count(unknown, "partition"),
                OptionalNumbers.max(copies.stream().map(CopiedPartition::lagMs))
                        .map(ms -> "; the copy was last complete " + Wording.duration(ms) + " ago")
                        .orElse(""));
    }
}
