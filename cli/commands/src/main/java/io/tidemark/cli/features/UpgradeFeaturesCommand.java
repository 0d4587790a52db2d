package io.tidemark.cli.features;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import java.util.Map;
import org.apache.kafka.clients.admin.FeatureUpdate.UpgradeType;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Raises the levels of features. */
@Command(name = "upgrade", description = "Upgrades features to a level, or all of them to the highest that the queried node "
        + "supports. The cluster rejects a level that any node does not support.", footer = {"", "Examples:",
            "  tidemark features upgrade --dry-run",
            "  tidemark features upgrade transaction.version=2"})
final class UpgradeFeaturesCommand extends ConnectingCommand {
    @Parameters(paramLabel = "FEATURE=LEVEL", arity = "0..*")
    Map<String, Integer> levels = Map.of();

    @Option(names = "--dry-run", description = "Check whether it is possible, but change nothing.")
    private boolean dryRun;

    @Override
    public Integer call() throws CommandException {
        try (ClusterClient clusterClient = options.connectForChange()) {
            FeatureLevels features = FeatureLevels.read(clusterClient);
            Map<String, Integer> wanted = levels.isEmpty() ? features.possibleUpgrades() : levels;
            if (wanted.isEmpty())
                out().println("All features are already at their highest level");
            else
                features.update(clusterClient, wanted, UpgradeType.UPGRADE, dryRun,
                        out());
        }
        return 0;
    }
}
