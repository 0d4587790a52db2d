package io.tidemark.cli.kafka.topics;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.kafka.OptionRules;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.AvailableOffsets;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.LogOffsets;
import io.tidemark.common.admin.cluster.MissingTopic;
import io.tidemark.common.admin.cluster.TopicPartitions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The tool {@code kafka-get-offsets.sh}. */
@Command(name = "kafka-get-offsets.sh", description = "Prints TOPIC:PARTITION:OFFSET for each partition, with the options of Kafka's tool.", footer = {
    "", "Example:",
    "  kafka-get-offsets.sh --bootstrap-server 127.0.0.1:9092 --topic orders --time earliest"})
public final class KafkaGetOffsets extends ConnectingCommand {
    private static final String TIMES = "milliseconds since 1970, latest (-1), earliest (-2), max-timestamp (-3), "
            + "earliest-local (-4), latest-tiered (-5) or earliest-pending-upload (-6)";

    @Option(names = "--topic", paramLabel = "T", defaultValue = ".*", description = "A topic or a regular expression (default: all).")
    private String topic;

    @Option(names = "--partitions", paramLabel = "N", split = ",", description = "The partitions (default: all).")
    private List<Integer> numbers = List.of();

    @Option(names = "--topic-partitions", paramLabel = "T[:N|:FIRST-END]", split = ",", description = "Topics with their partitions. END is excluded, and each part is optional.")
    private List<String> ruleTexts = List.of();

    @Option(names = "--time", paramLabel = "TIME", defaultValue = "latest", description = "Which offset (default: latest): "
            + TIMES + ".")
    private String time;

    @Option(names = "--exclude-internal-topics", description = "Omit internal topics.")
    private boolean excludesInternal;

    @Override
    public Integer call() throws CommandException {
        List<TopicPartitionRule> rules = rules();
        OffsetSpec wanted = offsetSpec();
        try (ClusterClient client = options.connect()) {
            List<TopicPartition> partitions = select(client, rules);
            if (partitions.isEmpty())
                throw new CommandException("Could not match any topic-partitions with the specified filters"
                        + (Topic.isValid(topic) ? MissingTopic.lookUp(client, topic).advice() : ""));
            AvailableOffsets found = new LogOffsets(client).available(partitions, wanted);
            for (TopicPartition each : partitions) {
                long offset = found.offsets().getOrDefault(each, -1L);
                if (offset >= 0)
                    out().println(each.topic() + ":" + each.partition() + ":" + offset);
            }
            String problem = found.problem();
            if (problem != null)
                throw new CommandException(problem);
        }
        return 0;
    }

    private List<TopicPartitionRule> rules() throws CommandException {
        OptionRules given = new OptionRules(spec);
        given.exclude("--topic-partitions", "--topic");
        given.exclude("--topic-partitions", "--partitions");
        if (ruleTexts.isEmpty())
            return List.of(new TopicPartitionRule(TopicFilter.parse(topic), 0, Long.MAX_VALUE));
        List<TopicPartitionRule> rules = new ArrayList<>();
        for (String each : ruleTexts)
            rules.add(TopicPartitionRule.parse(each));
        return Collections.unmodifiableList(rules);
    }

    /** Returns the partitions in the order of Kafka's tool, which sorts them as text. */
    private List<TopicPartition> select(ClusterClient client, List<TopicPartitionRule> rules)
            throws CommandException {
        List<String> names = client.topicNames(!excludesInternal).stream()
                .filter(name -> rules.stream().anyMatch(rule -> rule.topics().test(name))).toList();
        return TopicPartitions.byId(client.existingTopics(names, null).values()).keySet().stream()
                .filter(each -> numbers.isEmpty() || numbers.contains(each.partition()))
                .filter(each -> rules.stream().anyMatch(rule -> rule.matches(each)))
                .sorted(Comparator.comparing(TopicPartition::toString)).toList();
    }

    private OffsetSpec offsetSpec() {
        if (time.matches("\\d{1,18}"))
            return OffsetSpec.forTimestamp(Long.parseLong(time));
        return switch (time) {
            case "-1", "latest" -> OffsetSpec.latest();
            case "-2", "earliest" -> OffsetSpec.earliest();
            case "-3", "max-timestamp" -> OffsetSpec.maxTimestamp();
            case "-4", "earliest-local" -> OffsetSpec.earliestLocal();
            case "-5", "latest-tiered" -> OffsetSpec.latestTiered();
            case "-6", "earliest-pending-upload" -> OffsetSpec.earliestPendingUpload();
            default -> throw usageError("--time takes " + TIMES);
        };
    }

    /**
     * A part of {@code --topic-partitions}, such as {@code orders:0-3}.
     *
     * @param end the first partition after the range
     */
    private record TopicPartitionRule(TopicFilter topics, long first, long end) {
        private static final Pattern RULE = Pattern
                .compile("(?<topics>[^:]*)(?::(?<first>\\d{1,10})?(?<range>-(?<end>\\d{1,10})?)?)?");

        static TopicPartitionRule parse(String text) throws CommandException {
            Matcher rule = RULE.matcher(text);
            if (!rule.matches())
                throw new CommandException(
                        "'" + text + "' of --topic-partitions is not TOPIC, TOPIC:N or TOPIC:FIRST-END");
            String topics = rule.group("topics");
            long first = rule.group("first") == null ? 0 : Long.parseLong(rule.group("first"));
            long end = rule.group("end") == null ? Long.MAX_VALUE : Long.parseLong(rule.group("end"));
            boolean isSingle = rule.group("first") != null && rule.group("range") == null;
            return new TopicPartitionRule(TopicFilter.parse(topics.isEmpty() ? ".*" : topics), first,
                    isSingle ? first + 1 : end);
        }

        boolean matches(TopicPartition partition) {
            return partition.partition() >= first && partition.partition() < end
                    && topics.test(partition.topic());
        }
    }
}
