package io.tidemark.cli.kafka.topics;

import io.tidemark.cli.OptionHints;
import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.kafka.OptionRules;
import io.tidemark.cli.kafka.RemovedOptions;
import io.tidemark.cli.kafka.topics.TopicDescriber.PartitionFilter;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.MissingTopic;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The tool {@code kafka-topics.sh}. */
@Command(name = "kafka-topics.sh", description = "Creates, lists, describes, changes and deletes topics, with the options and the output of "
        + "Kafka's tool.", footer = {"", "Example:",
            "  kafka-topics.sh --bootstrap-server 127.0.0.1:9092 --create --topic orders --partitions 6"})
@SuppressWarnings("UnusedVariable") // OptionRules reads options without a value by their names.
public final class KafkaTopics extends ConnectingCommand implements OptionHints {
    private static final String CREATE = "--create";
    private static final String LIST = "--list";
    private static final String DESCRIBE = "--describe";
    private static final String ALTER = "--alter";
    private static final String DELETE = "--delete";

    /** The options that only some actions have. */
    private static final Map<String, Set<String>> ACTIONS_OF_OPTIONS = Map.ofEntries(
            Map.entry("--if-not-exists", Set.of(CREATE)), Map.entry("--replication-factor", Set.of(CREATE)),
            Map.entry("--partitions", Set.of(CREATE, ALTER)),
            Map.entry("--replica-assignment", Set.of(CREATE, ALTER)),
            Map.entry("--if-exists", Set.of(DESCRIBE, ALTER, DELETE)),
            Map.entry("--topic-id", Set.of(DESCRIBE)), Map.entry("--topics-with-overrides", Set.of(DESCRIBE)),
            Map.entry("--under-replicated-partitions", Set.of(DESCRIBE)),
            Map.entry("--unavailable-partitions", Set.of(DESCRIBE)),
            Map.entry("--under-min-isr-partitions", Set.of(DESCRIBE)),
            Map.entry("--at-min-isr-partitions", Set.of(DESCRIBE)));

    @Option(names = CREATE, description = "Create a topic.")
    private boolean create;

    @Option(names = LIST, description = "Print the names of the topics.")
    private boolean list;

    @Option(names = DESCRIBE, description = "Show topics with their partitions, replicas and settings.")
    private boolean describe;

    @Option(names = ALTER, description = "Add partitions to topics.")
    private boolean alter;

    @Option(names = DELETE, description = "Delete topics with all their records, at once.")
    private boolean delete;

    @Option(names = "--topic", paramLabel = "NAME", description = "The topic; except for --create, a regular expression for the whole name, or several "
            + "with commas.")
    private @Nullable String topic;

    @Option(names = "--topic-id", paramLabel = "ID", description = "Describe the topic with this id.")
    private @Nullable String topicId;

    @Option(names = "--partitions", paramLabel = "N", description = "The number of partitions; with --alter the new, larger one.")
    private @Nullable Integer partitions;

    @Option(names = "--replication-factor", paramLabel = "N", description = "The number of replicas of each partition.")
    private @Nullable Short replicationFactor;

    @Option(names = "--replica-assignment", paramLabel = "ID:ID,..", description = "The brokers of each partition, such as 1:2,2:3.")
    private @Nullable String replicaAssignment;

    @Option(names = "--config", paramLabel = "KEY=VALUE", description = "A setting of the new topic; may be repeated.")
    private Map<String, String> configs = Map.of();

    @Option(names = "--if-not-exists", description = "Succeed if the topic exists already.")
    private boolean ifNotExists;

    @Option(names = "--if-exists", description = "Succeed if there is no such topic.")
    private boolean ifExists;

    @Option(names = "--exclude-internal", description = "Exclude internal topics.")
    private boolean excludeInternal;

    @Option(names = "--topics-with-overrides", description = "Show only topics with settings of their own, without partitions.")
    private boolean topicsWithOverrides;

    @Option(names = "--under-replicated-partitions", description = "Show only partitions with a replica out of sync.")
    private boolean underReplicated;

    @Option(names = "--unavailable-partitions", description = "Show only partitions without a live leader.")
    private boolean unavailable;

    @Option(names = "--under-min-isr-partitions", description = "Show only partitions with fewer replicas in sync than min.insync.replicas.")
    private boolean underMinIsr;

    @Option(names = "--at-min-isr-partitions", description = "Show only partitions with exactly min.insync.replicas replicas in sync.")
    private boolean atMinIsr;

    @Option(names = "--partition-size-limit-per-response", hidden = true)
    private int partitionsPerResponse = 2_000;

    @Override
    public Map<String, String> optionHints() {
        return RemovedOptions.and(Map.of("--delete-config",
                "use kafka-configs.sh --alter --topic NAME --delete-config KEY", "--force",
                "it is not needed: --delete asks for no confirmation"));
    }

    @Override
    public Integer call() throws CommandException {
        OptionRules rules = new OptionRules(spec);
        String action = rules.one(CREATE, LIST, DESCRIBE, ALTER, DELETE);
        check(rules, action);
        boolean isQuery = action.equals(LIST) || action.equals(DESCRIBE);
        try (ClusterClient clusterClient = isQuery ? options.connect() : options.connectForChange()) {
            switch (action) {
                case CREATE -> create(clusterClient);
                case LIST -> names(clusterClient).forEach(out()::println);
                case DESCRIBE -> describe(clusterClient);
                case ALTER -> addPartitions(clusterClient);
                default ->
                    clusterClient.await(clusterClient.admin().deleteTopics(existing(clusterClient)).all());
            }
        }
        return 0;
    }

    private void check(OptionRules rules, String action) {
        rules.checkAction(action, ACTIONS_OF_OPTIONS);
        if (!configs.isEmpty() && !action.equals(CREATE))
            throw rules.usageError(
                    "--config is for new topics; kafka-configs.sh --alter --topic NAME --add-config"
                            + " KEY=VALUE changes existing ones");
        if (!action.equals(LIST) && !action.equals(DESCRIBE))
            rules.require(action, "--topic");
        if (action.equals(ALTER))
            rules.require(action, "--partitions");
        if (action.equals(CREATE)) {
            rules.exclude("--replica-assignment", "--partitions");
            rules.exclude("--replica-assignment", "--replication-factor");
        }
    }

    private void create(ClusterClient clusterClient) throws CommandException {
        String name = Objects.requireNonNull(topic);
        NewTopic created = replicaAssignment == null
                ? new NewTopic(name, Optional.ofNullable(partitions), Optional.ofNullable(replicationFactor))
                : new NewTopic(name, ReplicaAssignment.parse(replicaAssignment).byPartition());
        try {
            clusterClient.await(clusterClient.admin().createTopics(List.of(created.configs(configs))).all());
        } catch (CommandException e) {
            if (ifNotExists && e.getCause() instanceof TopicExistsException)
                return;
            throw e;
        }
        out().println("Created topic " + name + ".");
    }

    private void addPartitions(ClusterClient clusterClient) throws CommandException {
        int total = Objects.requireNonNull(partitions);
        Map<String, NewPartitions> changes = new HashMap<>();
        if (replicaAssignment == null) {
            existing(clusterClient).forEach(name -> changes.put(name, NewPartitions.increaseTo(total)));
        } else {
            ReplicaAssignment assignment = ReplicaAssignment.parse(replicaAssignment);
            for (TopicDescription each : described(clusterClient, existing(clusterClient)))
                changes.put(each.name(),
                        NewPartitions.increaseTo(total, assignment.from(each.partitions().size())));
        }
        clusterClient.await(clusterClient.admin().createPartitions(changes).all());
    }

    private void describe(ClusterClient clusterClient) throws CommandException {
        Set<PartitionFilter> filters = EnumSet.noneOf(PartitionFilter.class);
        OptionRules rules = new OptionRules(spec);
        Arrays.stream(PartitionFilter.values()).filter(each -> rules.has(each.option()))
                .forEach(filters::add);
        Collection<TopicDescription> topics = topicId == null
                ? described(clusterClient, existing(clusterClient))
                : withId(clusterClient, topicId);
        new TopicDescriber(clusterClient, filters, topicsWithOverrides).print(topics,
                out());
    }

    private Collection<TopicDescription> described(ClusterClient clusterClient, Collection<String> names)
            throws CommandException {
        return clusterClient.await(clusterClient.admin().describeTopics(TopicCollection.ofTopicNames(names),
                new DescribeTopicsOptions().partitionSizeLimitPerResponse(partitionsPerResponse))
                .allTopicNames()).values();
    }

    private Collection<TopicDescription> withId(ClusterClient clusterClient, String id)
            throws CommandException {
        try {
            return clusterClient.await(clusterClient.admin()
                    .describeTopics(TopicCollection.ofTopicIds(List.of(Uuid.fromString(id)))).allTopicIds())
                    .values();
        } catch (IllegalArgumentException e) {
            throw new CommandException("'" + id + "' is not a topic id; --describe shows the ids of topics",
                    e);
        } catch (CommandException e) {
            if (ifExists && e.getCause() instanceof UnknownTopicIdException)
                return List.of();
            throw e;
        }
    }

    /** The topics that {@code --topic} selects, or all; fails if it selects none, unless {@code --if-exists} is set. */
    private List<String> existing(ClusterClient clusterClient) throws CommandException {
        List<String> names = names(clusterClient);
        if (names.isEmpty() && topic != null && !ifExists)
            throw MissingTopic.lookUp(clusterClient, topic).failure("'kafka-topics.sh --list' lists them");
        return names;
    }

    private List<String> names(ClusterClient clusterClient) throws CommandException {
        Predicate<String> filter = topic == null ? _ -> true : TopicFilter.parse(topic);
        return clusterClient.topicNames(!excludeInternal).stream().filter(filter).sorted().toList();
    }
}
