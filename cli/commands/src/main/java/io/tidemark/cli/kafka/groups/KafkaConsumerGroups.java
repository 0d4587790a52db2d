package io.tidemark.cli.kafka.groups;

import io.tidemark.cli.OptionHints;
import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.groups.DescribedGroup;
import io.tidemark.cli.groups.TopicSelection;
import io.tidemark.cli.kafka.RemovedOptions;
import io.tidemark.cli.kafka.groups.GroupTables.NewOffset;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.LogOffsets;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.groups.GroupOffsets;
import io.tidemark.common.admin.groups.StoredOffsets;
import io.tidemark.common.admin.text.ConsoleText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.DeleteConsumerGroupOffsetsResult;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The tool {@code kafka-consumer-groups.sh}. */
@Command(name = "kafka-consumer-groups.sh", description = "Lists, describes, resets and deletes consumer groups, with the options and the output of Kafka's tool.", footer = {
    "", "Examples:",
    "  kafka-consumer-groups.sh --bootstrap-server 127.0.0.1:9092 --describe --group billing",
    "  kafka-consumer-groups.sh --reset-offsets --group billing --topic orders --to-earliest --execute"})
public final class KafkaConsumerGroups extends ConnectingCommand implements OptionHints {
    private static final String DONE = "Successful";

    /** The options of which one says what to do. */
    private static final class Action {
        @Option(names = "--list", description = "List the groups; with --state or --type also these.")
        private boolean list;

        @Option(names = "--describe", description = "Show the offsets and the lag of groups, or their --members or --state.")
        private boolean describe;

        @Option(names = "--reset-offsets", description = "Set the offsets of groups without members. Only shows them without --execute.")
        private boolean resetOffsets;

        @Option(names = "--delete-offsets", description = "Delete a group's offsets in the topics of --topic.")
        private boolean deleteOffsets;

        @Option(names = "--delete", description = "Delete groups without members.")
        private boolean delete;
    }

    @ArgGroup(multiplicity = "1", heading = "What to do:%n")
    private Action action;

    @ArgGroup(heading = "Where --reset-offsets sets the groups:%n")
    private @Nullable ResetScenario scenario;

    @Option(names = "--group", paramLabel = "G", description = "A group; repeatable.")
    private List<String> groups = List.of();

    @Option(names = "--all-groups", description = "All groups.")
    private boolean allGroups;

    @Option(names = "--topic", paramLabel = "T[:0,1]", description = "A topic for --reset-offsets and --delete-offsets, or some of its partitions; repeatable.")
    private List<String> topics = List.of();

    @Option(names = "--all-topics", description = "All topics in which the group has offsets.")
    private boolean allTopics;

    @Option(names = "--state", arity = "0..1", paramLabel = "S", fallbackValue = "", description = "The states; with --list only groups in these, such as stable,empty.")
    private @Nullable String state;

    @Option(names = "--type", arity = "0..1", paramLabel = "T", fallbackValue = "", description = "With --list the types, or only groups of these: classic,consumer.")
    private @Nullable String type;

    @Option(names = "--members", description = "With --describe, the members.")
    private boolean members;

    @Option(names = "--offsets", description = "With --describe, the offsets, as without it.")
    private boolean offsets;

    @Option(names = "--verbose", description = "With --describe, more columns.")
    private boolean verbose;

    @Option(names = "--execute", description = "Change the offsets.")
    private boolean execute;

    @Option(names = "--dry-run", description = "Change nothing, as without --execute.")
    private boolean dryRun;

    @Option(names = "--export", description = "Print the new offsets as a file for --from-file.")
    private boolean export;

    @Option(names = "--timeout", paramLabel = "MS", description = "How long to wait for each response.")
    private @Nullable Integer timeoutMs;

    @Override
    public Map<String, String> optionHints() {
        return RemovedOptions.and(Map.of("--validate-regex",
                "a broker checks the expression when a consumer subscribes with it", "--new-consumer",
                "leave it out, there is no other"));
    }

    @Override
    public Integer call() throws CommandException {
        checkOptions();
        Map<String, String> timeouts = timeoutMs == null ? Map.of()
                : Map.of(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, timeoutMs.toString(),
                        AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, timeoutMs.toString());
        try (ClusterClient clusterClient = options.connect(timeouts)) {
            return run(clusterClient) ? 0 : 1;
        }
    }

    private void checkOptions() {
        if (!action.list && groups.isEmpty() && !allGroups)
            throw usageError("Specify --group NAME or --all-groups");
        if (action.deleteOffsets && (groups.size() != 1 || topics.isEmpty()))
            throw usageError("--delete-offsets takes one --group, and its topics with --topic");
        if (action.resetOffsets != (scenario != null))
            throw usageError("--reset-offsets and a position such as --to-earliest go together");
        if (scenario != null && topics.isEmpty() && !allTopics && !scenario.isFromFile())
            throw usageError("Specify --topic NAME or --all-topics");
        if (execute && dryRun)
            throw usageError(
                    "--execute changes the offsets, and --dry-run does not; only one of them can be given");
    }

    /** Returns whether everything that was asked for is done. */
    private boolean run(ClusterClient client) throws CommandException {
        if (action.list) {
            list(client);
            return true;
        }
        List<String> names = allGroups ? listings(client, ListGroupsOptions.forConsumerGroups()).stream()
                .map(GroupListing::groupId).toList() : groups;
        if (action.delete)
            return deleteGroups(client, names);
        if (action.deleteOffsets)
            return deleteOffsets(client, names.getFirst());
        if (action.describe) {
            for (String name : names)
                describe(client, name);
        } else if (scenario != null) {
            reset(client, scenario, names);
        }
        return true;
    }

    // ---- --list

    private void list(ClusterClient client) throws CommandException {
        ListGroupsOptions filter = ListGroupsOptions.forConsumerGroups();
        if (state == null && type == null) {
            listings(client, filter).forEach(group -> out().println(ConsoleText.sanitize(group.groupId())));
            return;
        }
        filter.inGroupStates(parse(state, GroupState::parse, GroupState.UNKNOWN))
                .withTypes(parse(type, GroupType::parse, GroupType.UNKNOWN));
        GroupTables.listings(type != null, state != null).print(out(), listings(client, filter));
    }

    private static List<GroupListing> listings(ClusterClient client, ListGroupsOptions filter)
            throws CommandException {
        return client.await(client.admin().listGroups(filter).all()).stream()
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

    // ---- --describe

    private void describe(ClusterClient client, String name) throws CommandException {
        ConsumerGroupDescription group = Objects.requireNonNull(
                client.await(client.admin().describeConsumerGroups(List.of(name)).all()).get(name));
        if (members) {
            begin(group);
            GroupTables.members(group, verbose).print(out(), group.members());
        } else if (state != null && !offsets) {
            begin(group);
            GroupTables.state(verbose).print(out(), List.of(group));
        } else {
            DescribedGroup described = DescribedGroup.complete(client, group);
            begin(described.group());
            GroupTables.offsets(name, verbose ? GroupOffsets.committed(client, name) : null).print(out(),
                    described.partitions());
            if (described.unavailable() != null)
                err().println(described.unavailable());
        }
    }

    private void begin(ConsumerGroupDescription group) {
        if (group.members().isEmpty())
            err().println("The group '" + ConsoleText.sanitize(group.groupId()) + "' has no members");
        else if (group.groupState() != GroupState.STABLE)
            err().println("The group '" + ConsoleText.sanitize(group.groupId()) + "' is rebalancing");
        out().println();
    }

    // ---- --reset-offsets

    private void reset(ClusterClient client, ResetScenario to, List<String> names) throws CommandException {
        LogOffsets log = new LogOffsets(client);
        List<NewOffset> all = new ArrayList<>();
        for (StoredOffsets group : resettable(client, names)) {
            Map<TopicPartition, OffsetAndMetadata> after = new TreeMap<>(TopicPartitions.BY_NAME);
            to.offsets(group, allTopics ? List.of() : topics, log, err())
                    .forEach((partition, offset) -> after.put(partition, new OffsetAndMetadata(offset)));
            if (execute)
                group.write(after);
            after.forEach(
                    (partition, next) -> all.add(new NewOffset(group.group(), partition, next.offset())));
        }
        if (!execute && !dryRun)
            err().println("Nothing was changed; add --execute to apply");
        if (export) {
            all.forEach(offset -> out().println(offset.csv(names.size() > 1)));
        } else {
            out().println();
            GroupTables.newOffsets().print(out(), all);
        }
    }

    /** Checks all groups before the first one changes. A group that does not exist yet is created by its offsets. */
    private static List<StoredOffsets> resettable(ClusterClient client, List<String> names)
            throws CommandException {
        List<StoredOffsets> all = new ArrayList<>();
        for (String name : names) {
            StoredOffsets group = StoredOffsets.of(client, name);
            if (group.isShareGroup())
                throw new CommandException(
                        "The group '" + name
                                + "' is a share group; 'tidemark groups reset' sets its offsets");
            if (group.members() > 0)
                throw new CommandException("The group '" + name + "' has active members; stop them first");
            all.add(group);
        }
        return all;
    }

    // ---- --delete and --delete-offsets

    /** Deletes groups, and reports the result; returns whether all are deleted. */
    private boolean deleteGroups(ClusterClient client, List<String> names) {
        List<String> deleted = new ArrayList<>();
        Map<String, String> failed = new TreeMap<>();
        for (Map.Entry<String, KafkaFuture<Void>> each : client.admin().deleteConsumerGroups(names)
                .deletedGroups().entrySet()) {
            String status = status(client, each.getValue());
            if (status.equals(DONE))
                deleted.add(each.getKey());
            else
                failed.put(each.getKey(), status);
        }
        String quoted = ConsoleText.sanitize("'" + String.join("', '", deleted) + "'");
        if (failed.isEmpty()) {
            out().println("Deletion of requested consumer groups (" + quoted + ") was successful.");
            return true;
        }
        failed.forEach((group, status) -> out()
                .println(ConsoleText.sanitize("* Group '" + group + "' could not be deleted. " + status)));
        if (!deleted.isEmpty())
            out().println("These consumer groups were deleted successfully: " + quoted);
        return false;
    }

    /** Deletes the offsets of a group, and reports the result; returns whether all are deleted. */
    private boolean deleteOffsets(ClusterClient client, String group) throws CommandException {
        Set<TopicPartition> partitions = TopicSelection.partitions(client, topics);
        DeleteConsumerGroupOffsetsResult result = client.admin().deleteConsumerGroupOffsets(group,
                partitions);
        Map<TopicPartition, String> statuses = new LinkedHashMap<>();
        partitions.forEach(
                partition -> statuses.put(partition, status(client, result.partitionResult(partition))));
        boolean isDone = statuses.values().stream().allMatch(DONE::equals);
        if (isDone)
            out().println(
                    "Request succeeded for deleting offsets from group " + ConsoleText.sanitize(group) + ".");
        out().println();
        GroupTables.deletions(statuses).print(out(), partitions);
        return isDone;
    }

    private static String status(ClusterClient client, KafkaFuture<Void> result) {
        try {
            client.await(result);
            return DONE;
        } catch (CommandException e) {
            return "Error: " + e.getMessage();
        }
    }
}
