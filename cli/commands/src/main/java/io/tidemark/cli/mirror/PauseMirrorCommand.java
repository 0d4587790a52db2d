package io.tidemark.cli.mirror;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.mirror.MirrorClient;
import picocli.CommandLine.Command;

/** Suspends a mirror. */
@Command(name = "pause", description = "Suspends all copying. The topics stay read-only, and the source's retention goes on.", footer = {
    "", "Example:", "  tidemark mirror pause old"})
final class PauseMirrorCommand extends MirrorChangeCommand {
    @Override
    int run(MirrorClient mirrors) throws CommandException {
        mirrors.describe(name, "").requirePromotable("");
        if (!dryRun)
            mirrors.setPaused(name, true);
        conclude("paused");
        return 0;
    }
}
