package io.tidemark.cli.status;

import io.tidemark.cli.CommandGroup;
import picocli.CommandLine.Command;

/** The parent of the commands about the whole cluster. */
@Command(name = "cluster", description = "Shows the state of the cluster.", subcommands = ClusterStatusCommand.class, footer = {
    "", "Example:", "  tidemark cluster status"})
public final class ClusterCommand extends CommandGroup {}
