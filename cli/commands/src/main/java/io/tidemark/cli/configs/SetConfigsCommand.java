package io.tidemark.cli.configs;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.PropertiesFile;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Sets configs of one resource. */
@Command(name = "set", description = "Changes dynamic configs. If one is rejected, none is changed.", footer = {
    "", "Examples:", "  tidemark configs set --topic orders retention.ms=86400000 --yes",
    "  tidemark configs set --all-brokers log.cleaner.threads=2 --dry-run"})
final class SetConfigsCommand extends ConnectingCommand {
    @Mixin
    private ResourceOptions resource;

    @Parameters(paramLabel = "KEY=VALUE", arity = "0..*")
    Map<String, String> values = Map.of();

    @Option(names = {"--file",
        "--add-config-file"}, paramLabel = "FILE", description = "Read settings from a properties file, which keeps secrets out of the shell history.")
    private @Nullable Path file;

    @Option(names = "--dry-run", description = "Check the values, but change nothing.")
    private boolean dryRun;

    @Mixin
    private LossConfirmation confirmation;

    @Override
    public Integer call() throws CommandException {
        Map<String, String> all = new HashMap<>();
        if (file != null)
            all.putAll(PropertiesFile.read(file));
        all.putAll(values);
        if (all.isEmpty())
            throw usageError("Specify what to set, as KEY=VALUE");
        ConfigResource chosen = resource.toConfigResource();
        if (chosen.type() == ConfigResource.Type.BROKER_LOGGER)
            all.replaceAll((_, level) -> level.toUpperCase(Locale.ROOT));
        new ConfigChange(chosen, all, List.of()).run(options, dryRun, confirmation, out(),
                err());
        return 0;
    }
}
