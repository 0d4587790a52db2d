package io.tidemark.cli.kafka.groups;

import io.tidemark.cli.groups.DescribedGroup.PartitionLag;
import io.tidemark.cli.groups.OffsetsCsv;
import io.tidemark.cli.kafka.KafkaTable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** The tables of {@code kafka-consumer-groups.sh}, with Kafka's columns. */
final class GroupTables {
    private static final int NARROW = 10;
    private static final int MEDIUM = 15;
    private static final int WIDE = 20;
    private static final int WIDEST = 25;

    private GroupTables() {}

    /** The groups of {@code --list}. */
    static KafkaTable<GroupListing> listings(boolean withTypes, boolean withStates) {
        KafkaTable<GroupListing> table = new KafkaTable<GroupListing>().column("GROUP", WIDEST,
                GroupListing::groupId);
        if (withTypes)
            table.column("TYPE", WIDE, group -> group.type().orElse(GroupType.UNKNOWN));
        if (withStates)
            table.column("STATE", WIDE, group -> group.groupState().orElse(GroupState.UNKNOWN));
        return table;
    }

    /**
     * The partitions of a group with their offsets and members.
     *
     * @param committed the committed offsets, for a column with their leader epochs; null for a table without it
     */
    static KafkaTable<PartitionLag> offsets(String group,
            @Nullable Map<TopicPartition, OffsetAndMetadata> committed) {
        KafkaTable<PartitionLag> table = new KafkaTable<PartitionLag>().column("GROUP", MEDIUM, _ -> group)
                .column("TOPIC", MEDIUM, each -> each.partition().topic())
                .column("PARTITION", NARROW, each -> each.partition().partition());
        if (committed != null)
            table.column("LEADER-EPOCH", MEDIUM, each -> leaderEpoch(committed.get(each.partition())));
        return table.column("CURRENT-OFFSET", MEDIUM, PartitionLag::committed)
                .column("LOG-END-OFFSET", MEDIUM, PartitionLag::end)
                .column("LAG", MEDIUM, PartitionLag::lag)
                .column("CONSUMER-ID", MEDIUM, ofMember(MemberDescription::consumerId))
                .column("HOST", MEDIUM, ofMember(MemberDescription::host))
                .column("CLIENT-ID", 0, ofMember(MemberDescription::clientId));
    }

    private static @Nullable Integer leaderEpoch(@Nullable OffsetAndMetadata committed) {
        return committed == null ? null : committed.leaderEpoch().orElse(null);
    }

    private static Function<PartitionLag, @Nullable Object> ofMember(
            Function<MemberDescription, String> value) {
        return partition -> partition.member() == null ? null : value.apply(partition.member());
    }

    /**
     * The members of a group.
     *
     * @param isVerbose whether there are columns for the partitions and epochs of each
     */
    static KafkaTable<MemberDescription> members(ConsumerGroupDescription group, boolean isVerbose) {
        KafkaTable<MemberDescription> table = new KafkaTable<MemberDescription>()
                .column("GROUP", MEDIUM, _ -> group.groupId())
                .column("CONSUMER-ID", MEDIUM, MemberDescription::consumerId);
        if (group.members().stream().anyMatch(each -> each.groupInstanceId().isPresent()))
            table.column("GROUP-INSTANCE-ID", MEDIUM, each -> each.groupInstanceId().orElse(null));
        table.column("HOST", MEDIUM, MemberDescription::host)
                .column("CLIENT-ID", MEDIUM, MemberDescription::clientId)
                .column("#PARTITIONS", MEDIUM, each -> each.assignment().topicPartitions().size());
        return isVerbose ? withAssignments(table, group) : table;
    }

    private static KafkaTable<MemberDescription> withAssignments(KafkaTable<MemberDescription> table,
            ConsumerGroupDescription group) {
        table.column("CURRENT-EPOCH", MEDIUM, each -> each.memberEpoch().orElse(null))
                .column("CURRENT-ASSIGNMENT", WIDE, each -> byTopic(each.assignment().topicPartitions()))
                .column("TARGET-EPOCH", MEDIUM, _ -> group.targetAssignmentEpoch().orElse(null))
                .column("TARGET-ASSIGNMENT", WIDE, each -> each.targetAssignment()
                        .map(target -> byTopic(target.topicPartitions())).orElse(null));
        boolean isMigrating = group.members().stream().map(MemberDescription::upgraded)
                .flatMap(Optional::stream).distinct().count() == 2;
        return isMigrating ? table.column("UPGRADED", 0, each -> each.upgraded().orElse(null)) : table;
    }

    /** Formats partitions as {@code bills:2;orders:0,1}; null if there are none. */
    static @Nullable String byTopic(Collection<TopicPartition> partitions) {
        Map<String, String> numbers = partitions.stream()
                .sorted(Comparator.comparingInt(TopicPartition::partition))
                .collect(Collectors.groupingBy(TopicPartition::topic, TreeMap::new, Collectors
                        .mapping(each -> Integer.toString(each.partition()), Collectors.joining(","))));
        return numbers.isEmpty() ? null
                : numbers.entrySet().stream().map(each -> each.getKey() + ":" + each.getValue())
                        .collect(Collectors.joining(";"));
    }

    /**
     * The state of a group.
     *
     * @param isVerbose whether there are columns for its epochs
     */
    static KafkaTable<ConsumerGroupDescription> state(boolean isVerbose) {
        KafkaTable<ConsumerGroupDescription> table = new KafkaTable<ConsumerGroupDescription>()
                .column("GROUP", MEDIUM, ConsumerGroupDescription::groupId)
                .column("COORDINATOR (ID)", WIDEST, each -> address(each.coordinator()))
                .column("ASSIGNMENT-STRATEGY", WIDE,
                        each -> each.partitionAssignor().isEmpty() ? null : each.partitionAssignor())
                .column("STATE", WIDE, ConsumerGroupDescription::groupState);
        if (isVerbose)
            table.column("GROUP-EPOCH", MEDIUM, each -> each.groupEpoch().orElse(null))
                    .column("TARGET-ASSIGNMENT-EPOCH", WIDEST,
                            each -> each.targetAssignmentEpoch().orElse(null));
        return table.column("#MEMBERS", 0, each -> each.members().size());
    }

    private static String address(Node node) {
        return "%s:%d  (%s)".formatted(node.host(), node.port(), node.idString());
    }

    static KafkaTable<NewOffset> newOffsets() {
        return new KafkaTable<NewOffset>().column("GROUP", MEDIUM, NewOffset::group)
                .column("TOPIC", MEDIUM, each -> each.partition().topic())
                .column("PARTITION", NARROW, each -> each.partition().partition())
                .column("NEW-OFFSET", 0, NewOffset::offset);
    }

    /** The partitions of {@code --delete-offsets}, each with its result. */
    static KafkaTable<TopicPartition> deletions(Map<TopicPartition, String> statuses) {
        return new KafkaTable<TopicPartition>().column("TOPIC", MEDIUM, TopicPartition::topic)
                .column("PARTITION", NARROW, TopicPartition::partition).column("STATUS", 0, statuses::get);
    }

    /** The offset from which a group goes on in a partition after {@code --reset-offsets}. */
    record NewOffset(String group, TopicPartition partition, long offset) {
        /** Formats it as a line of a file for {@code --from-file}. */
        String csv(boolean withGroup) {
            List<String> values = new ArrayList<>(List.of(partition.topic(),
                    Integer.toString(partition.partition()), Long.toString(offset)));
            if (withGroup)
                values.addFirst(group);
            return OffsetsCsv.line(values);
        }
    }
}
