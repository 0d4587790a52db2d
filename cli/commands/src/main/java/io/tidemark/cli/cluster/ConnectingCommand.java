package io.tidemark.cli.cluster;

import io.tidemark.cli.ConsoleCommand;
import picocli.CommandLine.Mixin;

/** A command that connects to a running cluster. */
public abstract class ConnectingCommand extends ConsoleCommand {
    @Mixin
    protected ClusterOptions options;
}
