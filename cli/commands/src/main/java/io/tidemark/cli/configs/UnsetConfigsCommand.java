package io.tidemark.cli.configs;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Removes configs of one resource. */
@Command(name = "unset", description = "Removes dynamic configs, so that the next level applies: the cluster-wide default, "
        + "the broker's file, or the built-in default.", footer = {"", "Example:",
            "  tidemark configs unset --topic orders retention.ms"})
final class UnsetConfigsCommand extends ConnectingCommand {
    @Mixin
    private ResourceOptions resource;

    @Parameters(paramLabel = "KEY", arity = "1..*")
    private List<String> keys;

    @Option(names = "--dry-run", description = "Check the keys, but change nothing.")
    private boolean dryRun;

    @Mixin
    private LossConfirmation confirmation;

    @Override
    public Integer call() throws CommandException {
        new ConfigChange(resource.toConfigResource(), Map.of(), keys).run(options, dryRun, confirmation,
                out(),
                err());
        return 0;
    }
}
