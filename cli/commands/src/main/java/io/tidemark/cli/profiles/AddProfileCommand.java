package io.tidemark.cli.profiles;

import io.tidemark.cli.ConsoleCommand;
import io.tidemark.cli.PrivateFiles;
import io.tidemark.cli.cluster.ProfileFiles;
import io.tidemark.cli.users.ClientConfig;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.PropertiesFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.CommonClientConfigs;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes a new profile. */
@Command(name = "add", description = "Saves the servers and a copy of the settings of a cluster under a name.", footer = {
    "", "Example:", "  tidemark profiles add prod -b kafka-1:9092 --command-config admin.properties"})
final class AddProfileCommand extends ConsoleCommand {
    @Parameters(paramLabel = "NAME")
    private String name;

    @Option(names = {"-b",
        "--bootstrap-server"}, paramLabel = "HOST:PORT[,..]", description = "The bootstrap servers (default: those of the file).")
    private @Nullable String servers;

    @Option(names = "--command-config", paramLabel = "FILE", description = "Properties for Kafka's client, such as its security settings.")
    private @Nullable Path config;

    @Option(names = "--registry", paramLabel = "URL[,..]", description = "The schema registry.")
    private @Nullable String registry;

    @Option(names = "--dry-run", description = "Check the options; write nothing.")
    private boolean isDryRun;

    @Override
    public Integer call() throws CommandException {
        Path file = ProfileFiles.of(name);
        if (Files.exists(file))
            throw new CommandException(
                    "The profile '" + name + "' exists already; remove it first, or edit " + file);
        String text = ClientConfig.of(settings()).toText();
        try {
            if (!isDryRun)
                PrivateFiles.write(file, text);
        } catch (IOException e) {
            throw new CommandException("Failed to write " + file + ": " + e, e);
        }
        out().println((isDryRun ? "This would write " : "Wrote ") + file + ", for --profile " + name);
        return 0;
    }

    private Map<String, String> settings() throws CommandException {
        Map<String, String> settings = new TreeMap<>(config == null ? Map.of() : PropertiesFile.read(config));
        // A profile is used from any directory.
        settings.replaceAll(
                (key, value) -> key.endsWith("store.location") && !value.isBlank() && !value.startsWith("${")
                        ? Path.of(value).toAbsolutePath().toString() : value);
        if (servers != null)
            settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, servers);
        if (registry != null)
            settings.put("schema.registry.url", registry);
        if (settings.getOrDefault(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, "").isBlank())
            throw usageError("Name the servers with -b");
        return settings;
    }
}
