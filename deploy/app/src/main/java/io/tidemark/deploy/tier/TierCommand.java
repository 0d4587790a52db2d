package io.tidemark.deploy.tier;

import io.tidemark.cli.CommandGroup;
import picocli.CommandLine.Command;

/** The parent of the commands about remote storage. */
@Command(name = "tier", description = "Shows what is in remote storage, cleans it up, repairs it, and restores topics from it.", subcommands = {
    TierStatusCommand.class, SweepCommand.class, RepairCommand.class, RestoreCommand.class}, footer = {"",
        "Examples:",
        "  tidemark tier status orders", "  tidemark tier sweep --dry-run",
        "  tidemark tier restore --dry-run"})
public final class TierCommand extends CommandGroup {
    /** The exit code of a command that could do only a part of its work. */
    static final int INCOMPLETE = 2;
}
