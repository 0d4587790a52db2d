package io.tidemark.cli.features;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.text.Table;
import java.io.PrintWriter;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.FeatureUpdate.UpgradeType;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;

/**
 * The levels of features.
 *
 * @param level the cluster's level by feature; 0 for one that is off
 * @param highest the highest level that the node supports which was asked
 * @param lowest the lowest one
 */
record FeatureLevels(Map<String, Integer> level, Map<String, Integer> lowest, Map<String, Integer> highest) {
    static FeatureLevels read(ClusterClient clusterClient) throws CommandException {
        FeatureMetadata features = clusterClient
                .await(clusterClient.admin().describeFeatures().featureMetadata());
        Map<String, Integer> level = new TreeMap<>();
        Map<String, Integer> lowest = new TreeMap<>();
        Map<String, Integer> highest = new TreeMap<>();
        features.supportedFeatures().forEach((name, range) -> {
            level.put(name, 0);
            lowest.put(name, (int) range.minVersion());
            highest.put(name, (int) range.maxVersion());
        });
        features.finalizedFeatures().forEach((name, range) -> level.put(name, (int) range.maxVersionLevel()));
        return new FeatureLevels(level, lowest, highest);
    }

    /** The features that can be raised, with their highest levels. */
    Map<String, Integer> possibleUpgrades() {
        Map<String, Integer> upgrades = new TreeMap<>(highest);
        upgrades.entrySet().removeIf(each -> each.getValue() <= level.getOrDefault(each.getKey(), 0));
        return upgrades;
    }

    /** Changes levels: all, or none if one is refused. */
    void update(ClusterClient clusterClient, Map<String, Integer> wanted, UpgradeType type, boolean dryRun,
            PrintWriter out) throws CommandException {
        Map<String, FeatureUpdate> updates = new TreeMap<>();
        wanted.forEach((name, to) -> updates.put(name, new FeatureUpdate(to.shortValue(), type)));
        clusterClient.await(clusterClient.admin()
                .updateFeatures(updates, new UpdateFeaturesOptions().validateOnly(dryRun)).all());
        out.println(dryRun ? "This would change:" : "Changed:");
        Table table = new Table("FEATURE", "BEFORE", "AFTER");
        for (String name : new TreeSet<>(wanted.keySet()))
            table.row(name, level.getOrDefault(name, 0), wanted.get(name));
        table.print(out, "  ");
    }
}
