package io.tidemark.cli.mirror;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.mirror.CopiedPartition;
import io.tidemark.common.admin.mirror.MirrorClient;
import io.tidemark.common.admin.mirror.MirrorView;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.Table;
import io.tidemark.common.metadata.record.MirrorBounds;
import io.tidemark.common.mirror.CopyAdjustment;
import io.tidemark.common.mirror.CopyAdjustments;
import io.tidemark.common.mirror.CopyProgress;
import io.tidemark.common.mirror.MirrorChange;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Continues a paused mirror, or halted partitions. */
@Command(name = "resume", description = "Continues a paused mirror. With --discard it continues diverged and overtaken partitions "
        + "instead, by deleting records here.", footer = {"", "Examples:", "  tidemark mirror resume old",
            "  tidemark mirror resume old --discard --topics orders --dry-run"})
final class ResumeMirrorCommand extends MirrorChangeCommand {
    @Mixin
    private TopicFilterOption topics;

    @Option(names = "--discard", description = "Delete the records here that keep partitions from continuing. The source does not have them.")
    private boolean discards;

    @Option(names = "--yes", description = "Confirm the permanent deletion.")
    private boolean isSure;

    @Override
    int run(MirrorClient mirrors) throws CommandException {
        if (!discards && !topics.pattern().isEmpty())
            throw usageError("--topics needs --discard: a mirror is paused and resumed as a whole");
        MirrorView view = mirrors.describe(name, topics.pattern()).requirePromotable(topics.pattern());
        if (discards || !view.definition().getPaused())
            return resumeHalted(mirrors, view);
        if (!dryRun)
            mirrors.setPaused(name, false);
        conclude("resumed");
        return 0;
    }

    private int resumeHalted(MirrorClient mirrors, MirrorView view) throws CommandException {
        if (view.definition().getPaused())
            throw new CommandException("Mirror '" + name
                    + "' is paused; resume it without --discard first, so that it compares the logs");
        Map<Boolean, List<CopiedPartition>> stopped = view.partitions().stream()
                .filter(each -> discards ? !each.isCopying() : each.isHalted())
                .collect(Collectors.partitioningBy(
                        each -> each.progress().filter(CopyProgress::hasResumption).isPresent()));
        List<CopiedPartition> resumable = stopped.getOrDefault(true, List.of());
        List<CopiedPartition> others = stopped.getOrDefault(false, List.of());
        print(resumable);
        others.forEach(each -> note(each.text()));
        if (!resumable.isEmpty() && !dryRun) {
            if (!discards || !isSure)
                throw new CommandException(
                        "Nothing was discarded: these records may exist nowhere else; save them with"
                                + " 'tidemark consume', then confirm with --discard --yes");
            mirrors.change(name, MirrorChange.newBuilder().setAdjust(CopyAdjustments.newBuilder()
                    .addAllPartitions(resumable.stream().map(ResumeMirrorCommand::adjustment).toList())));
        }
        out().println((dryRun ? "This would resume " : "Resumed ")
                + ConsoleText.count(resumable.size(), "halted partition"));
        return others.isEmpty() ? 0 : 1;
    }

    private void print(List<CopiedPartition> resumable) {
        Table table = new Table("TOPIC", "PARTITION", "STATE", "OFFSETS DISCARDED HERE", "CONTINUES AT");
        for (CopiedPartition each : resumable) {
            CopyProgress log = each.progress().orElseThrow();
            MirrorBounds bounds = log.getResumption();
            long first = bounds.hasTruncationOffset() ? bounds.getTruncationOffset()
                    : log.getLogStartOffset();
            table.row(log.getTopic(), log.getPartition(), each.state(),
                    first < log.getLogEndOffset() ? first + " to " + (log.getLogEndOffset() - 1) : "none",
                    bounds.hasTruncationOffset() ? first : bounds.getLogStartOffset());
        }
        table.print(out(), "");
        out().flush();
    }

    private static CopyAdjustment adjustment(CopiedPartition copy) {
        CopyProgress progress = copy.progress().orElseThrow();
        return CopyAdjustment.newBuilder().setTopicId(copy.topic().getTopicId())
                .setPartition(progress.getPartition())
                .setLeaderEpoch(progress.getLeaderEpoch()).setBounds(progress.getResumption()).build();
    }
}
