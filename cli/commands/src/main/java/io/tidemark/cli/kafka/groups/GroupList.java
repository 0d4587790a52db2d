package io.tidemark.cli.kafka.groups;

import io.tidemark.cli.kafka.KafkaTable;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.text.ConsoleText;
import java.io.PrintWriter;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.jspecify.annotations.Nullable;

/** Lists consumer groups, sorted by name. */
final class GroupList {
    private static final int GROUP_WIDTH = 25;
    private static final int WIDTH = 20;

    private final ClusterClient clusterClient;

    GroupList(ClusterClient clusterClient) {
        this.clusterClient = clusterClient;
    }

    /** The names of all groups. */
    List<String> names() throws CommandException {
        return read(ListGroupsOptions.forConsumerGroups()).stream().map(GroupListing::groupId).toList();
    }

    /**
     * Prints the names, and with them the states and types if asked for.
     *
     * @param states the states of the groups to print, separated by commas; empty for all, and null for a list without
     *             states
     * @param types the same for their types
     */
    void print(PrintWriter out, @Nullable String states, @Nullable String types) throws CommandException {
        if (states == null && types == null) {
            names().forEach(name -> out.println(ConsoleText.sanitize(name)));
            return;
        }
        KafkaTable<GroupListing> table = new KafkaTable<GroupListing>().column("GROUP", GROUP_WIDTH,
                GroupListing::groupId);
        if (types != null)
            table.column("TYPE", WIDTH, each -> each.type().orElse(GroupType.UNKNOWN));
        if (states != null)
            table.column("STATE", WIDTH, each -> each.groupState().orElse(GroupState.UNKNOWN));
        table.print(out, read(ListGroupsOptions.forConsumerGroups()
                .inGroupStates(parse(states, GroupState::parse, GroupState.UNKNOWN))
                .withTypes(parse(types, GroupType::parse, GroupType.UNKNOWN))));
    }

    private List<GroupListing> read(ListGroupsOptions filter) throws CommandException {
        return clusterClient.await(clusterClient.admin().listGroups(filter).all()).stream()
                .sorted(Comparator.comparing(GroupListing::groupId)).toList();
    }

    private static <E> Set<E> parse(@Nullable String names, Function<String, E> parser, E unknown)
            throws CommandException {
        if (names == null || names.isEmpty())
            return Set.of();
        Set<E> parsed = Arrays.stream(names.split(",")).map(name -> parser.apply(name.strip()))
                .collect(Collectors.toSet());
        if (parsed.contains(unknown))
            throw new CommandException("'" + names
                    + "' has a name that no group has; 'kafka-consumer-groups.sh --list --state --type' shows theirs");
        return parsed;
    }
}
