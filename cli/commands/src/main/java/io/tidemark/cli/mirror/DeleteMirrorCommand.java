package io.tidemark.cli.mirror;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.mirror.MirrorClient;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.mirror.MirrorChange;
import io.tidemark.common.mirror.MirrorDeletion;
import io.tidemark.common.mirror.MirroredTopicDescription;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Deletes a mirror's definition. */
@Command(name = "delete", aliases = "rm", description = "Deletes a mirror that has no read-only topics, with the source's credentials. "
        + "Its topics stay, but can no longer be reversed.", footer = {"", "Example:",
            "  tidemark mirror delete old --yes"})
final class DeleteMirrorCommand extends MirrorChangeCommand {
    @Option(names = "--yes", description = "Confirm the deletion.")
    private boolean isSure;

    @Override
    int run(MirrorClient mirrors) throws CommandException {
        List<MirroredTopicDescription> readOnly = mirrors.describe(name, "").readOnlyTopics();
        if (!readOnly.isEmpty())
            throw new CommandException(
                    ("Mirror '%s' has %s, such as '%s'; keep them with 'tidemark mirror promote' or 'failover',"
                            + " or pause the mirror and delete them").formatted(name,
                                    ConsoleText.count(readOnly.size(), "read-only topic"),
                                    readOnly.getFirst().getName()));
        if (!dryRun && !isSure)
            throw new CommandException(
                    "Nothing was deleted: without the mirror, 'tidemark mirror reverse' is impossible; add --yes to confirm");
        if (!dryRun)
            mirrors.change(name, MirrorChange.newBuilder().setDelete(MirrorDeletion.getDefaultInstance()));
        conclude("deleted");
        return 0;
    }
}
