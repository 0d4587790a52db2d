package io.tidemark.cli.configs;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Gatherers;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListConfigResourcesOptions;
import org.apache.kafka.common.config.ConfigResource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists all configs that were set at run time. */
@Command(name = "list", aliases = "ls", description = "Lists all dynamic configs of topics, brokers, groups and client metrics.", footer = {
    "", "Example:", "  tidemark configs list"})
final class ListConfigsCommand extends ConnectingCommand {
    /** The most resources that are read with one request. */
    private static final int BATCH = 500;

    private static final Set<ConfigResource.Type> TYPES = Set.of(ConfigResource.Type.TOPIC,
            ConfigResource.Type.BROKER, ConfigResource.Type.GROUP, ConfigResource.Type.CLIENT_METRICS);

    @Option(names = "--json", description = "One JSON object per line for each setting.")
    private boolean json;

    private record Setting(ConfigResource resource, ConfigEntry entry) {}

    @Override
    public Integer call() throws CommandException {
        List<Setting> settings = new ArrayList<>();
        try (ClusterClient clusterClient = options.connect()) {
            for (List<ConfigResource> batch : resources(clusterClient).stream()
                    .gather(Gatherers.windowFixed(BATCH)).toList())
                ResourceConfigs.read(clusterClient, batch)
                        .forEach((resource, configs) -> addOwn(resource, configs, settings));
        }
        settings.sort(Comparator.comparing((Setting each) -> each.resource().type())
                .thenComparing(each -> each.resource().name()).thenComparing(each -> each.entry().name()));
        if (json)
            printJson(settings);
        else
            print(settings);
        return 0;
    }

    private static List<ConfigResource> resources(ClusterClient clusterClient) throws CommandException {
        List<ConfigResource> resources = new ArrayList<>(clusterClient.await(clusterClient.admin()
                .listConfigResources(TYPES, new ListConfigResourcesOptions()).all()));
        resources.add(new ConfigResource(ConfigResource.Type.BROKER, ""));
        return resources;
    }

    private static void addOwn(ConfigResource resource, Map<String, ConfigEntry> configs,
            List<Setting> settings) {
        for (ConfigEntry each : configs.values()) {
            if (ConfigChange.ownSource(resource) == each.source())
                settings.add(new Setting(resource, each));
        }
    }

    private void print(List<Setting> settings) {
        Table table = new Table("SET FOR", "CONFIG", "VALUE");
        settings.forEach(each -> table.row(ResourceConfigs.describe(each.resource()), each.entry().name(),
                ResourceConfigs.shownValue(each.entry())));
        table.print(out(), "");
        out().println(
                settings.isEmpty() ? "No settings" : ConsoleText.count(settings.size(), "setting"));
    }

    private void printJson(List<Setting> settings) {
        JsonLines lines = new JsonLines(out());
        settings.forEach(each -> lines.write(ResourceConfigs.json(each.resource(), each.entry())));
    }
}
