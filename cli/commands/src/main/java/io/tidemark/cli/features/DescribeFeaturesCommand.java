package io.tidemark.cli.features;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.Table;
import java.io.PrintWriter;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows the levels of features. */
@Command(name = "describe", aliases = {"list",
    "ls"}, description = "Shows the level of each feature, and the levels that the queried node supports.", footer = {
        "", "Example:", "  tidemark features describe"})
final class DescribeFeaturesCommand extends ConnectingCommand {
    @Option(names = "--json", description = "One JSON object per line for each feature.")
    private boolean json;

    @Override
    public Integer call() throws CommandException {
        FeatureLevels features = options.query(FeatureLevels::read);
        if (json)
            printJson(features, new JsonLines(out()));
        else
            print(features, out());
        return 0;
    }

    private static void print(FeatureLevels features, PrintWriter out) {
        Table table = new Table("FEATURE", "LEVEL", "LOWEST", "HIGHEST");
        features.level().forEach((name, level) -> table.row(name, level, features.lowest().get(name),
                features.highest().get(name)));
        table.print(out, "");
        Map<String, Integer> upgrades = features.possibleUpgrades();
        if (!upgrades.isEmpty())
            out.println("Once all nodes run this version, 'tidemark features upgrade' raises "
                    + String.join(", ", upgrades.keySet()));
    }

    private static void printJson(FeatureLevels features, JsonLines lines) {
        record Line(String feature, int level, @Nullable Integer lowest, @Nullable Integer highest) {}
        features.level().forEach((name, level) -> lines
                .write(new Line(name, level, features.lowest().get(name), features.highest().get(name))));
    }
}
