package io.tidemark.cli.groups;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.AvailableOffsets;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.LogOffsets;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.groups.ReadPosition;
import io.tidemark.common.admin.groups.RecordsInFlight;
import io.tidemark.common.admin.groups.ShareGroupOffsets;
import io.tidemark.common.admin.groups.TotalLag;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines.Inline;
import io.tidemark.common.admin.text.PartitionJson;
import io.tidemark.common.admin.text.Table;
import io.tidemark.common.status.SharePartitionStatus;
import java.io.PrintWriter;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.clients.admin.ShareMemberDescription;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * A share group with its members, its lag, and its records in flight where the nodes report them.
 *
 * @param logStarts the log start offsets of the partitions in which the group has not begun
 */
record DescribedShareGroup(ShareGroupDescription group, List<SharedPartition> partitions,
        Map<TopicPartition, Long> logStarts, RecordsInFlight inFlight, @Nullable String unavailable)
        implements
            GroupView {
    /**
     * The group's progress in a partition.
     *
     * @param start the offset before which the group is done with all records; null if it has fetched none yet
     * @param end the end offset of the log; null if the partition is unavailable
     * @param lag the number of records that the group is not done with; null if unknown
     * @param inFlight what its leader reports; null if unknown
     */
    record SharedPartition(TopicPartition partition, @Nullable Long start, @Nullable Long end,
            @Nullable Long lag,
            @Nullable SharePartitionStatus inFlight) {
        static SharedPartition of(TopicPartition partition, @Nullable SharePartitionOffsetInfo stored,
                @Nullable Long end, @Nullable SharePartitionStatus inFlight) {
            // The leader stores the start with the next acknowledgement, so its own is newer.
            Long start = inFlight != null ? (Long) inFlight.getStartOffset()
                    : stored != null ? (Long) stored.startOffset() : null;
            return new SharedPartition(partition, start, end,
                    stored == null ? null : stored.lag().orElse(null),
                    inFlight);
        }

        /** A count of the leader, or null if it is 0 or unknown, so that a column without any is left out. */
        private @Nullable Long count(ToLongFunction<SharePartitionStatus> field) {
            long count = inFlight == null ? 0 : field.applyAsLong(inFlight);
            return count == 0 ? null : (Long) count;
        }
    }

    static DescribedShareGroup read(ClusterClient clusterClient, ShareGroupDescription group)
            throws CommandException {
        Map<TopicPartition, Optional<SharePartitionOffsetInfo>> offsets = ShareGroupOffsets
                .read(clusterClient, group.groupId(), null);
        RecordsInFlight inFlight = RecordsInFlight.read(clusterClient, group.groupId());
        Set<TopicPartition> partitions = new HashSet<>(offsets.keySet());
        group.members().forEach(each -> partitions.addAll(each.assignment().topicPartitions()));
        LogOffsets log = new LogOffsets(clusterClient);
        AvailableOffsets ends = log.available(partitions, OffsetSpec.latest());
        AvailableOffsets starts = log.available(ends.offsets().keySet().stream()
                .filter(each -> Optional.empty().equals(offsets.get(each))).toList(),
                OffsetSpec.earliest());
        return new DescribedShareGroup(group, partitions.stream()
                .sorted(TopicPartitions.BY_NAME)
                .map(each -> SharedPartition.of(each,
                        offsets.getOrDefault(each, Optional.empty()).orElse(null),
                        ends.offsets().get(each), inFlight.partitions().get(each)))
                .toList(), starts.offsets(), inFlight, ends.problem());
    }

    @Override
    public @Nullable String problem() {
        return inFlight.problem();
    }

    @Override
    public List<ReadPosition> positions() {
        return partitions.stream().map(this::position).toList();
    }

    private ReadPosition position(SharedPartition partition) {
        return ReadPosition.of(partition.partition(), partition.start(), logStarts.get(partition.partition()),
                partition.end(), partition.lag());
    }

    @Override
    public void print(PrintWriter out, Map<TopicPartition, Long> agesMs) {
        out.println("%s: %s, %s, lag %s%s, epoch %d".formatted(ConsoleText.sanitize(group.groupId()),
                group.groupState(), ConsoleText.count(group.members().size(), "member"),
                lagText(),
                inFlight.partitions().isEmpty() ? "" : ", %,d in flight".formatted(inFlight.acquired()),
                group.groupEpoch()));
        Table table = new Table("TOPIC", "PARTITION", "START", "END", "LAG", "BEHIND", "IN FLIGHT", "FOR",
                "DELIVERIES", "BACKING OFF", "TO DEAD LETTERS");
        for (SharedPartition each : partitions) {
            SharePartitionStatus status = each.inFlight();
            table.row(each.partition().topic(), each.partition().partition(),
                    each.start() == null ? "none" : each.start(),
                    each.end() == null ? "unknown" : each.end(), GroupView.lagCell(position(each)),
                    GroupView.ageCell(position(each), agesMs),
                    status == null ? null : status.getAcquired(),
                    status == null || !status.hasOldestAcquisitionMs() ? null
                            : TimeLag.text(status.getOldestAcquisitionMs()),
                    status == null ? null : deliveries(status),
                    each.count(SharePartitionStatus::getBackingOff),
                    each.count(SharePartitionStatus::getArchiving));
        }
        table.print(out, "  ");
        printMembers(out);
    }

    /** How often the records were delivered, such as "1" or "1-4"; empty if none is in flight. */
    static String deliveries(SharePartitionStatus partition) {
        int most = RecordsInFlight.mostDeliveries(partition);
        int least = 1;
        while (least < most && partition.getDeliveries(least - 1) == 0)
            least++;
        return most == 0 ? "" : least == most ? Integer.toString(most) : least + "-" + most;
    }

    private void printMembers(PrintWriter out) {
        Table table = new Table("MEMBER", "CLIENT", "HOST", "EPOCH", "PARTITIONS");
        for (ShareMemberDescription each : group.members())
            table.row(each.consumerId(), each.clientId(), GroupView.address(each.host()), each.memberEpoch(),
                    each.assignment().topicPartitions().isEmpty() ? "none"
                            : NumberRanges.ofPartitions(each.assignment().topicPartitions()));
        table.print(out, "  ");
    }

    @Override
    public Record json(Map<TopicPartition, Long> agesMs) {
        record Partition(@Inline PartitionJson partition, @Nullable Long start, @Nullable Long end,
                @Nullable Long lag, @Nullable Long behindMs, @Inline @Nullable Record inFlight) {}
        record Member(String member, String client, String host, int epoch, List<PartitionJson> partitions) {}
        record Group(String group, String state, String type, int epoch, int assignmentEpoch, long lag,
                boolean lagComplete, long uncommittedLag, List<Partition> partitions, List<Member> members) {}
        List<Partition> lags = partitions
                .stream().map(each -> new Partition(PartitionJson.of(each.partition()), each.start(),
                        each.end(), position(each).lag().orElse(null), agesMs.get(each.partition()),
                        inFlightJson(each.inFlight())))
                .toList();
        List<Member> members = group.members().stream()
                .map(each -> new Member(each.consumerId(), each.clientId(), GroupView.address(each.host()),
                        each.memberEpoch(),
                        each.assignment().topicPartitions().stream().map(PartitionJson::of).toList()))
                .toList();
        TotalLag total = totalLag();
        return new Group(group.groupId(), group.groupState().toString(), "Share", group.groupEpoch(),
                group.targetAssignmentEpoch(), total.lag(), total.lagComplete(), total.uncommittedLag(), lags,
                members);
    }

    private static @Nullable Record inFlightJson(@Nullable SharePartitionStatus status) {
        record InFlight(long acquired, @Nullable Long oldestAcquisitionMs, long available, long backingOff,
                long acknowledged, long archiving, long archived, List<? extends Number> deliveries) {}
        if (status == null)
            return null;
        return new InFlight(status.getAcquired(),
                status.hasOldestAcquisitionMs() ? (Long) status.getOldestAcquisitionMs() : null,
                status.getAvailable(), status.getBackingOff(), status.getAcknowledged(),
                status.getArchiving(), status.getArchived(), status.getDeliveriesList());
    }
}
