package io.tidemark.cli.configs;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.UnlistedTopicConfigs;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.Table;
import io.tidemark.common.config.key.NearestName;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows configs of one resource. */
@Command(name = "describe", description = "Shows configs with their source and default, and whether a change requires a restart: "
        + "those that differ from the default, or the named ones with their documentation.", footer = {"",
            "Examples:",
            "  tidemark configs describe --broker 1",
            "  tidemark configs describe --topic orders retention.ms"})
final class DescribeConfigsCommand extends ConnectingCommand {
    @Mixin
    private ResourceOptions resource;

    @Parameters(paramLabel = "KEY", arity = "0..*")
    List<String> keys = List.of();

    @Option(names = "--all", description = "Include settings that have their default value.")
    private boolean all;

    @Option(names = "--json", description = "One JSON object per line for each setting.")
    private boolean json;

    @Override
    public Integer call() throws CommandException {
        ConfigResource chosen = resource.toConfigResource();
        Map<String, ConfigEntry> configs = options.query(client -> read(client, chosen));
        Collection<ConfigEntry> shown = keys.isEmpty()
                ? configs.values().stream().filter(each -> all || !each.isDefault()).toList()
                : named(chosen, configs);
        if (json) {
            JsonLines lines = new JsonLines(out());
            shown.forEach(each -> lines.write(ResourceConfigs.json(chosen, each)));
        } else {
            print(chosen, shown, out());
        }
        return 0;
    }

    private static Map<String, ConfigEntry> read(ClusterClient client, ConfigResource chosen)
            throws CommandException {
        Map<String, ConfigEntry> configs = new TreeMap<>(ResourceConfigs.read(client, chosen));
        if (chosen.type() == ConfigResource.Type.TOPIC)
            UnlistedTopicConfigs.read(client, chosen.name())
                    .forEach(each -> configs.putIfAbsent(each.name(), each));
        return configs;
    }

    private List<ConfigEntry> named(ConfigResource chosen, Map<String, ConfigEntry> configs)
            throws CommandException {
        List<ConfigEntry> named = new ArrayList<>();
        for (String key : keys) {
            ConfigEntry entry = configs.get(key);
            if (entry == null)
                throw new CommandException("There is no '" + ConsoleText.sanitize(key)
                        + "' among the settings of "
                        + ResourceConfigs.describe(chosen) + NearestName.suggestion(key, configs.keySet()));
            named.add(entry);
        }
        return named;
    }

    private void print(ConfigResource chosen, Collection<ConfigEntry> shown, PrintWriter out) {
        Table table = new Table("CONFIG", "VALUE", "SOURCE", "DEFAULT", "CHANGE NEEDS");
        for (ConfigEntry each : shown)
            table.row(each.name(), ResourceConfigs.shownValue(each), ResourceConfigs.describe(each.source()),
                    each.isDefault() ? null : ResourceConfigs.defaultValue(each).orElse(null),
                    each.isReadOnly() ? "restart" : null);
        table.print(out, "");
        if (shown.isEmpty())
            out.println("Nothing is set for " + ResourceConfigs.describe(chosen)
                    + (all ? "" : "; --all shows the defaults"));
        for (ConfigEntry each : keys.isEmpty() ? List.<ConfigEntry>of() : shown) {
            if (each.documentation() != null && !each.documentation().isBlank())
                out.println(ConsoleText.sanitize(each.name() + ": " + each.documentation()));
        }
    }
}
