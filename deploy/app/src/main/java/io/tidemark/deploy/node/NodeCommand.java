package io.tidemark.deploy.node;

import io.tidemark.broker.node.KeyStoreChecks;
import io.tidemark.broker.node.SecurityGuard;
import io.tidemark.cli.ConsoleCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.sasl.LoginChecks;
import io.tidemark.common.system.OsDisk;
import io.tidemark.deploy.container.ContainerNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs one node until SIGTERM or SIGINT, or until a fatal error. */
@Command(name = NodeCommand.NAME, description = "Runs one node in the foreground, from a server.properties in Kafka's format.", footer = {
    "", "Example:", "  tidemark node config/server.properties",
    "  tidemark node --check config/server.properties"})
public final class NodeCommand extends ConsoleCommand {
    public static final String NAME = "node";

    @Parameters(paramLabel = "FILE", description = "The node's server.properties.")
    private Path file;

    @Option(names = "--override", paramLabel = "KEY=VALUE", description = "Overrides a value of the file; may be repeated.")
    private Map<String, String> overrides = Map.of();

    @Option(names = "--check", description = "Shows what each key of the file would do, and starts nothing. Exits with 1 if a node would refuse the file.")
    private boolean isCheck;

    @Option(names = "--json", description = "With --check: prints the result as one line of JSON.")
    private boolean isJson;

    @Override
    public Integer call() throws CommandException, IOException, InterruptedException {
        if (isCheck)
            return check();
        if (isJson)
            throw usageError("--json needs --check");
        new NodeProcess(file, overrides, out()).run();
        return 0;
    }

    private int check() throws CommandException, IOException {
        ContainerNode container = ContainerNode.detect();
        if (container != null)
            container.configure(file, overrides);
        FileCheck check = FileCheck.of(NodeProcess.configLoader().check(file, overrides, config -> {
            new LoginChecks(config, OsDisk.INSTANCE).run();
            KeyStoreChecks.run(config);
            new SecurityGuard(config, OsDisk.INSTANCE).check();
            new SingleNodeHistory(StateFolder.ofProcess(), file, overrides, config).check();
        }));
        if (isJson)
            new JsonLines(out()).write(check);
        else
            check.print(out());
        return check.valid() ? 0 : 1;
    }
}
