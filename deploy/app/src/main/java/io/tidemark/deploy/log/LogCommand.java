package io.tidemark.deploy.log;

import io.tidemark.cli.CommandGroup;
import io.tidemark.cli.scrub.ScrubCommand;
import picocli.CommandLine.Command;

/** The group of commands about logs: on log directories, without a node, and of running nodes. */
@Command(name = "log", description = "Inspects log directories, also those of a running node.", subcommands = {
    CheckCommand.class, DumpCommand.class, OffsetsCommand.class,
    AppendCommand.class, ScrubCommand.class}, footer = {"", "Example:", "  tidemark log check data"})
public final class LogCommand extends CommandGroup {}
