package io.tidemark.cli.mirror;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.mirror.MirrorClient;
import io.tidemark.common.admin.mirror.MirrorView;
import io.tidemark.common.admin.mirror.SourceEnds;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.mirror.MirrorChange;
import io.tidemark.common.mirror.MirrorRecopy;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Deletes read-only topics, so that their mirror copies them again. */
@Command(name = "recopy", description = "Deletes read-only topics here, and copies them again from the source's first record. It "
        + "also brings back promoted topics that were deleted here.", footer = {"", "Example:",
            "  tidemark mirror recopy old --topics accounts --yes"})
final class RecopyMirrorCommand extends MirrorChangeCommand {
    @Mixin
    private TopicFilterOption topics;

    @Option(names = "--yes", description = "Confirm the deletion of the copies, with the offsets that groups have committed in them here.")
    private boolean isSure;

    @Override
    int run(MirrorClient mirrors) throws CommandException {
        if (topics.pattern().isEmpty())
            throw usageError("Specify the topics to copy again with --topics");
        MirrorView view = mirrors.describe(name, topics.pattern()).requirePromotable("").requireNotPaused();
        List<String> names = Stream.concat(view.readOnlyNames().stream(), view.movedTopics().stream())
                .distinct().sorted().toList();
        if (names.isEmpty())
            throw new CommandException(
                    "No read-only topic matches '%s'; 'tidemark mirror status %s' lists them"
                            .formatted(topics.pattern(), name));
        requireOriginals(view, names, mirrors.sourceEnds(name, topics.pattern()));
        requireFreeNames(mirrors, view);
        out().println((dryRun || !isSure ? "This would copy again: " : "Copying again: ")
                + String.join(", ", names));
        note("Records that only this cluster has are lost, and groups lose their offsets in these topics; those that the mirror copies get the source's."
                + " Stop the groups that read them here, and save their offsets with 'tidemark groups export'.");
        if (dryRun)
            return 0;
        if (!isSure)
            throw new CommandException("Nothing was deleted; add --yes to confirm");
        recopy(mirrors, view);
        out().println("Started to copy " + ConsoleText.count(names.size(), "topic")
                + "; see 'tidemark mirror status " + name + "'");
        return 0;
    }

    private void recopy(MirrorClient mirrors, MirrorView view) throws CommandException {
        mirrors.change(name, MirrorChange.newBuilder().setRecopy(MirrorRecopy.newBuilder()
                .addAllMovedTopics(view.movedTopics())
                .addAllTopicIds(
                        view.readOnlyTopics().stream().map(each -> each.getState().getTopicId()).toList())));
        // Afterwards the new topics count in the lag, and a promotion includes them.
        mirrors.synchronize(name, topics.pattern());
    }

    /** The controllers refuse this too, but a dry run does not reach them. */
    private static void requireFreeNames(MirrorClient mirrors, MirrorView view) throws CommandException {
        Set<String> existing = mirrors.transport().topicNames();
        for (String each : view.movedTopics()) {
            if (existing.contains(each) && !view.readOnlyNames().contains(each))
                throw new CommandException("Nothing was deleted: the topic '" + each
                        + "' was created here after its promotion; delete it first, or leave it out");
        }
    }

    /** A copy is deleted only if the source has just shown a topic that will replace it. */
    private static void requireOriginals(MirrorView view, List<String> names, SourceEnds source)
            throws CommandException {
        Predicate<String> isSelected = NamePattern.topicsOf(view.definition());
        for (String each : names) {
            if (!isSelected.test(each))
                throw new CommandException("Nothing was deleted: the mirror's patterns no longer select '"
                        + each + "'; include it with 'tidemark mirror alter'");
            if (source.highWatermark(new TopicPartition(each, 0)).isEmpty())
                throw new CommandException("Nothing was deleted: the source does not show the topic '" + each
                        + "'; leave it out");
        }
    }
}
