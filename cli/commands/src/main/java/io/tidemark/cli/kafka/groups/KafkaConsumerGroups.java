package io.tidemark.cli.kafka.groups;

import io.tidemark.cli.OptionHints;
import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.groups.DescribedGroup;
import io.tidemark.cli.kafka.RemovedOptions;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.groups.GroupOffsets;
import io.tidemark.common.admin.text.ConsoleText;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.common.GroupState;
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
        if (action.resetOffsets && topics.isEmpty() && !allTopics && !isFromFile())
            throw usageError("Specify --topic NAME or --all-topics");
        if (execute && dryRun)
            throw usageError(
                    "--execute changes the offsets, and --dry-run does not; only one of them can be given");
    }

    private boolean isFromFile() {
        return scenario != null && scenario.file() != null;
    }

    /** Returns whether everything that was asked for is done. */
    private boolean run(ClusterClient clusterClient) throws CommandException {
        GroupList list = new GroupList(clusterClient);
        if (action.list) {
            list.print(out(), state, type);
            return true;
        }
        List<String> names = allGroups ? list.names() : groups;
        if (action.delete)
            return new GroupDeletion(clusterClient, out()).deleteGroups(names);
        if (action.deleteOffsets)
            return new GroupDeletion(clusterClient, out()).deleteOffsets(names.getFirst(), topics);
        if (action.describe)
            new GroupDescriber(clusterClient, out(), err()).describe(names, view(), verbose);
        else if (scenario != null)
            reset(new OffsetReset(clusterClient, scenario, allTopics ? List.of() : topics,
                    err()), names, out());
        return true;
    }

    private GroupDescriber.View view() {
        if (members)
            return GroupDescriber.View.MEMBERS;
        return state == null || offsets ? GroupDescriber.View.OFFSETS : GroupDescriber.View.STATE;
    }

    private void reset(OffsetReset reset, List<String> names, PrintWriter out) throws CommandException {
        List<NewOffset> newOffsets = reset.reset(names, execute);
        if (!execute && !dryRun)
            err().println("Nothing was changed; add --execute to apply");
        if (export) {
            newOffsets.forEach(each -> out.println(each.csv(names.size() > 1)));
        } else {
            out.println();
            NewOffset.table().print(out, newOffsets);
        }
    }

    /** Describes groups, each with a table of its own. */
    private static final class GroupDescriber {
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
                            .print(out, group.partitions());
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
}
