package io.tidemark.deploy.node;

import io.tidemark.cli.CommandException;
import io.tidemark.cli.ConsoleCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs one node until SIGTERM or SIGINT, or until a fatal error. */
@Command(name = NodeCommand.NAME, description = "Runs one node in the foreground, from a server.properties in Kafka's format.", footer = {
    "", "Example:", "  tidemark node config/server.properties"})
public final class NodeCommand extends ConsoleCommand {
    public static final String NAME = "node";

    @Parameters(paramLabel = "FILE", description = "The node's server.properties.")
    private Path file;

    @Option(names = "--override", paramLabel = "KEY=VALUE", description = "Overrides a value of the file; may be repeated.")
    private Map<String, String> overrides = Map.of();

    @Override
    public Integer call() throws CommandException, IOException, InterruptedException {
        new NodeProcess(file, overrides, out()).run();
        return 0;
    }
}
