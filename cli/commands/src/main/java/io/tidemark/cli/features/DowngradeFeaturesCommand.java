package io.tidemark.cli.features;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import java.util.Map;
import org.apache.kafka.clients.admin.FeatureUpdate.UpgradeType;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lowers the levels of features. */
@Command(name = "downgrade", description = "Lowers features to a level; 0 turns one off. The cluster refuses what would lose data.", footer = {
    "", "Example:", "  tidemark features downgrade transaction.version=1 --dry-run"})
final class DowngradeFeaturesCommand extends ConnectingCommand {
    @Parameters(paramLabel = "FEATURE=LEVEL", arity = "1..*")
    private Map<String, Integer> levels;

    @Option(names = "--dry-run", description = "Check whether it is possible, but change nothing.")
    private boolean dryRun;

    @Override
    public Integer call() throws CommandException {
        try (ClusterClient clusterClient = options.connectForChange()) {
            FeatureLevels.read(clusterClient).update(clusterClient, levels, UpgradeType.SAFE_DOWNGRADE,
                    dryRun,
                    out());
        }
        return 0;
    }
}
