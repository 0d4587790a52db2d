package io.tidemark.cli.mirror;

import io.tidemark.cli.CommandGroup;
import picocli.CommandLine.Command;

/** The parent of the commands for mirrors. */
@Command(name = "mirror", description = "Copies topics from another cluster with their offsets, and makes them writable here.", subcommands = {
    CheckMirrorCommand.class, CreateMirrorCommand.class, MirrorStatusCommand.class, AlterMirrorCommand.class,
    PauseMirrorCommand.class, ResumeMirrorCommand.class, VerifyMirrorCommand.class, RecopyMirrorCommand.class,
    PromoteCommand.class, FailoverCommand.class,
    ReverseMirrorCommand.class, DeleteMirrorCommand.class}, footer = {"", "Example:",
        "  tidemark mirror create old --from kafka-1:9092"})
public final class MirrorCommand extends CommandGroup {}
