package io.tidemark.cli.groups;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.AvailableOffsets;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.LogOffsets;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.groups.GroupOffsets;
import io.tidemark.common.admin.groups.KnownGroup;
import io.tidemark.common.admin.groups.ReadPosition;
import io.tidemark.common.admin.groups.TotalLag;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines.Inline;
import io.tidemark.common.admin.text.JsonLines.OmitNull;
import io.tidemark.common.admin.text.PartitionJson;
import io.tidemark.common.admin.text.Table;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * A group with its members, offsets and lag.
 *
 * @param starts the log start offsets of the partitions without a committed offset
 * @param unavailable a sentence about the partitions whose lag is unknown; null if there are none
 */
public record DescribedGroup(ConsumerGroupDescription group,
        List<PartitionLag> partitions, Map<TopicPartition, Long> starts, @Nullable String unavailable)
        implements
            GroupView {
    /** Adds the offsets to a description. */
    public static DescribedGroup complete(ClusterClient clusterClient, ConsumerGroupDescription group)
            throws CommandException {
        Map<TopicPartition, OffsetAndMetadata> committed = GroupOffsets.committed(clusterClient,
                group.groupId());
        if (group.groupState() == GroupState.DEAD && committed.isEmpty())
            throw KnownGroup.missing(group.groupId());
        Map<TopicPartition, MemberDescription> assignees = KnownGroup.assignees(group);
        TreeSet<TopicPartition> partitions = new TreeSet<>(TopicPartitions.BY_NAME);
        partitions.addAll(committed.keySet());
        partitions.addAll(assignees.keySet());
        LogOffsets log = new LogOffsets(clusterClient);
        AvailableOffsets ends = log.available(partitions, OffsetSpec.latest());
        AvailableOffsets starts = log.available(
                ends.offsets().keySet().stream().filter(each -> committed.get(each) == null).toList(),
                OffsetSpec.earliest());
        return new DescribedGroup(group, partitions.stream().map(each -> new PartitionLag(each,
                offset(committed.get(each)), ends.offsets().get(each), assignees.get(each)))
                .toList(), starts.offsets(), ends.problem());
    }

    static @Nullable Long offset(@Nullable OffsetAndMetadata committed) {
        return committed == null ? null : (Long) committed.offset();
    }

    @Override
    public List<ReadPosition> positions() {
        return partitions.stream().map(this::position).toList();
    }

    private ReadPosition position(PartitionLag partition) {
        return ReadPosition.of(partition.partition(), partition.committed(),
                starts.get(partition.partition()), partition.end(), partition.lag());
    }

    @Override
    public void print(PrintWriter out, Map<TopicPartition, Long> agesMs) {
        out.println("%s: %s, %s, lag %s%s".formatted(ConsoleText.sanitize(group.groupId()),
                group.groupState(), ConsoleText.count(group.members().size(), "member"),
                lagText(),
                group.groupEpoch().map(epoch -> ", epoch " + epoch).orElse("")));
        printPartitions(out, agesMs);
    }

    /** Prints a table of the partitions, and of the members that have none. */
    void printPartitions(PrintWriter out, Map<TopicPartition, Long> agesMs) {
        Table table = new Table("TOPIC", "PARTITION", "COMMITTED", "END", "LAG", "BEHIND", "MEMBER", "HOST");
        for (PartitionLag each : partitions) {
            MemberDescription member = each.member();
            table.row(each.partition().topic(), each.partition().partition(),
                    each.committed() == null ? "none" : each.committed(),
                    each.end() == null ? "unknown" : each.end(), GroupView.lagCell(position(each)),
                    GroupView.ageCell(position(each), agesMs),
                    member == null ? null : member.consumerId(),
                    member == null ? null : GroupView.address(member.host()));
        }
        for (MemberDescription member : idle())
            table.row("(none)", null, null, null, null, null, member.consumerId(),
                    GroupView.address(member.host()));
        table.print(out, "  ");
    }

    /** The members without a partition. */
    private List<MemberDescription> idle() {
        return group.members().stream().filter(each -> each.assignment().topicPartitions().isEmpty())
                .toList();
    }

    @Override
    public Record json(Map<TopicPartition, Long> agesMs) {
        record Member(String member, Optional<String> instance, String client, String host,
                @OmitNull Optional<Integer> epoch) {}
        record Group(@Inline Record summary, List<Member> members) {}
        return new Group(
                summaryJson(agesMs), group
                        .members().stream().map(each -> new Member(each.consumerId(), each.groupInstanceId(),
                                each.clientId(), GroupView.address(each.host()), each.memberEpoch()))
                        .toList());
    }

    /** Returns all fields but the members. */
    Record summaryJson(Map<TopicPartition, Long> agesMs) {
        record Partition(@Inline PartitionJson partition, @Nullable Long committed, @Nullable Long end,
                @Nullable Long lag, @Nullable Long behindMs, Optional<String> member) {}
        record Summary(String group, String state, String type, String assignor,
                @OmitNull Optional<Integer> epoch, @OmitNull Optional<Integer> assignmentEpoch, long lag,
                boolean lagComplete, long uncommittedLag, List<Partition> partitions) {}
        List<Partition> lags = partitions.stream()
                .map(each -> new Partition(PartitionJson.of(each.partition()), each.committed(), each.end(),
                        position(each).lag().orElse(null), agesMs.get(each.partition()),
                        Optional.ofNullable(each.member()).map(MemberDescription::consumerId)))
                .toList();
        TotalLag total = totalLag();
        return new Summary(group.groupId(), group.groupState().toString(), group.type().toString(),
                group.partitionAssignor(), group.groupEpoch(), group.targetAssignmentEpoch(), total.lag(),
                total.lagComplete(), total.uncommittedLag(), lags);
    }

    /**
     * The progress of a group in a partition.
     *
     * @param committed the committed offset; null if there is none
     * @param end the end offset of the log; null if the partition is unavailable
     * @param member the member that the partition is assigned to; null if there is none
     */
    public record PartitionLag(TopicPartition partition, @Nullable Long committed, @Nullable Long end,
            @Nullable MemberDescription member) {
        /** The number of offsets from the committed one to the end; null if either is missing. */
        public @Nullable Long lag() {
            return committed == null || end == null ? null : (Long) Math.max(0, end - committed);
        }
    }
}
