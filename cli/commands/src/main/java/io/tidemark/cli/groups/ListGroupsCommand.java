package io.tidemark.cli.groups;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.MetadataFreshness;
import io.tidemark.common.admin.groups.ProgressReader;
import io.tidemark.common.admin.groups.TotalLag;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.JsonLines.Inline;
import io.tidemark.common.admin.text.Table;
import io.tidemark.common.system.SystemClock;
import java.io.PrintWriter;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.GroupListing;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists groups. */
@Command(name = "list", aliases = "ls", description = "Lists the groups and their states.", footer = {"",
    "Examples:",
    "  tidemark groups list", "  tidemark groups list --type share,streams"})
final class ListGroupsCommand extends ConnectingCommand {
    @Option(names = "--type", split = ",", paramLabel = "TYPE", description = "Only groups of these types: classic, consumer, share, streams.")
    private Set<Type> types = EnumSet.noneOf(Type.class);

    @Option(names = "--json", description = "One JSON object per line for each group.")
    private boolean json;

    @Option(names = "--lag", description = "Add each group's lag, and the age of its oldest unread record.")
    private boolean withLag;

    private Map<String, TotalLag> progress = Map.of();

    /** The types of groups that can be chosen, with the names that the cluster has for them. */
    enum Type {
        CLASSIC, CONSUMER, SHARE, STREAMS
    }

    @Override
    public Integer call() throws CommandException {
        List<GroupListing> groups;
        MetadataFreshness freshness;
        try (ClusterClient clusterClient = options.connect()) {
            freshness = clusterClient.checkFreshness();
            groups = clusterClient.await(clusterClient.admin().listGroups().all()).stream()
                    .filter(this::isChosen).sorted(Comparator.comparing(GroupListing::groupId)).toList();
            if (withLag)
                progress = new ProgressReader(clusterClient, SystemClock.INSTANCE).totals(groups);
        }
        if (json)
            printJson(groups, new JsonLines(out()));
        else
            print(groups, out());
        freshness.require();
        return 0;
    }

    private boolean isChosen(GroupListing group) {
        return types.isEmpty() || types.stream().anyMatch(each -> each.name().equalsIgnoreCase(type(group)));
    }

    private void print(List<GroupListing> groups, PrintWriter out) {
        Table table = new Table("GROUP", "STATE", "TYPE", "LAG", "BEHIND");
        for (GroupListing group : groups) {
            TotalLag lag = progress.get(group.groupId());
            table.row(group.groupId(), state(group), type(group), lag == null ? null : lag.text(),
                    lag == null ? null : lag.behindMs().map(ms -> lag.qualifier() + TimeLag.text(ms))
                            .orElse(null));
        }
        table.print(out, "");
        out.println(groups.isEmpty() ? "No groups" : ConsoleText.count(groups.size(), "group"));
    }

    private void printJson(List<GroupListing> groups, JsonLines lines) {
        record Line(String group, String state, String type, String protocol,
                @Inline @Nullable TotalLag lag) {}
        groups.forEach(
                each -> lines.write(new Line(each.groupId(), state(each), type(each), each.protocol(),
                        progress.get(each.groupId()))));
    }

    /** Unknown if an old broker does not report it. */
    private static String state(GroupListing group) {
        return group.groupState().map(Object::toString).orElse("Unknown");
    }

    private static String type(GroupListing group) {
        return group.type().map(Object::toString).orElse("Unknown");
    }
}
