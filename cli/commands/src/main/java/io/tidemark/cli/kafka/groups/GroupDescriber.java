package io.tidemark.cli.kafka.groups;

import io.tidemark.cli.groups.DescribedGroup;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.groups.GroupOffsets;
import io.tidemark.common.admin.text.ConsoleText;
import java.io.PrintWriter;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.common.GroupState;

/** Describes groups, each with a table of its own. */
final class GroupDescriber {
    /** What a table shows. */
    enum View {
        OFFSETS, MEMBERS, STATE
    }

    private final ClusterClient clusterClient;
    private final PrintWriter out;
    private final PrintWriter err;

    GroupDescriber(ClusterClient clusterClient, PrintWriter out, PrintWriter err) {
        this.clusterClient = clusterClient;
        this.out = out;
        this.err = err;
    }

    /**
     * Prints the tables.
     *
     * @param isVerbose whether they have all columns
     */
    void describe(List<String> groups, View view, boolean isVerbose) throws CommandException {
        for (String name : groups) {
            if (view == View.OFFSETS) {
                DescribedGroup group = DescribedGroup.complete(clusterClient, read(name));
                begin(group.group());
                GroupTables.offsets(name, isVerbose ? GroupOffsets.committed(clusterClient, name) : null)
                        .print(out,
                                group.partitions());
                if (group.unavailable() != null)
                    err.println(group.unavailable());
            } else {
                ConsumerGroupDescription group = read(name);
                begin(group);
                if (view == View.MEMBERS)
                    GroupTables.members(group, isVerbose).print(out, group.members());
                else
                    GroupTables.state(isVerbose).print(out, List.of(group));
            }
        }
    }

    private ConsumerGroupDescription read(String group) throws CommandException {
        return Objects.requireNonNull(clusterClient
                .await(clusterClient.admin().describeConsumerGroups(List.of(group)).all()).get(group));
    }

    private void begin(ConsumerGroupDescription group) {
        if (group.members().isEmpty())
            err.println("The group '" + ConsoleText.sanitize(group.groupId()) + "' has no members");
        else if (group.groupState() != GroupState.STABLE)
            err.println("The group '" + ConsoleText.sanitize(group.groupId()) + "' is rebalancing");
        out.println();
    }
}
