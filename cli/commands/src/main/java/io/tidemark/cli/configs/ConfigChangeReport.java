package io.tidemark.cli.configs;

import io.tidemark.cli.CommandException;
import io.tidemark.cli.cluster.ClusterClient;
import io.tidemark.cli.cluster.ClusterOptions;
import io.tidemark.cli.configs.ConfigChange.Changed;
import io.tidemark.cli.show.Table;
import java.io.PrintWriter;
import java.util.List;
import org.apache.kafka.common.config.ConfigResource;

/** Makes a change of settings, and prints them before and after it. */
final class ConfigChangeReport {
    private ConfigChangeReport() {}

    static void run(ClusterOptions options, ConfigChange change, ConfigResource resource, boolean dryRun,
            PrintWriter out) throws CommandException {
        List<Changed> changes;
        try (ClusterClient clusterClient = options.connect()) {
            changes = change.preview(clusterClient);
            change.apply(clusterClient, dryRun);
        }
        out.println(
                (dryRun ? "This would change " : "Changed ") + ResourceConfigs.describe(resource) + ":");
        Table table = new Table("CONFIG", "BEFORE", "AFTER");
        changes.forEach(each -> table.row(each.name(), each.before(), each.after()));
        table.print(out, "  ");
    }
}
