package io.tidemark.cli.groups;

import io.tidemark.cli.groups.TimeLag.NextRecord;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.AvailableOffsets;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.LogOffsets;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.groups.RecordsInFlight;
import io.tidemark.common.admin.groups.ShareGroupOffsets;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines.Inline;
import io.tidemark.common.admin.text.PartitionJson;
import io.tidemark.common.admin.text.Table;
import io.tidemark.common.status.SharePartitionStatus;
import java.io.PrintWriter;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.clients.admin.ShareMemberDescription;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** A share group with its members, its lag, and its records in flight where the nodes report them. */
record DescribedShareGroup(ShareGroupDescription group, List<SharedPartition> partitions,
        RecordsInFlight inFlight, @Nullable String unavailable) implements GroupView {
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
        AvailableOffsets ends = new LogOffsets(clusterClient).available(partitions, OffsetSpec.latest());
        return new DescribedShareGroup(group, partitions.stream()
                .sorted(TopicPartitions.BY_NAME)
                .map(each -> SharedPartition.of(each,
                        offsets.getOrDefault(each, Optional.empty()).orElse(null),
                        ends.offsets().get(each), inFlight.partitions().get(each)))
                .toList(), inFlight, ends.problem());
    }

    @Override
    public @Nullable String problem() {
        return inFlight.problem();
    }

    private long totalLag() {
        return partitions.stream().map(SharedPartition::lag).filter(Objects::nonNull)
                .mapToLong(Long::longValue).sum();
    }

    @Override
    public List<NextRecord> nextRecords() {
        return partitions.stream()
                .filter(each -> each.start() != null && each.end() != null && each.lag() != null)
                .map(each -> new NextRecord(each.partition(), Objects.requireNonNull(each.start()),
                        Objects.requireNonNull(each.lag())))
                .toList();
    }

    @Override
    public void print(PrintWriter out, Map<TopicPartition, Long> agesMs) {
        out.println("%s: %s, %s, lag %s%s, epoch %d".formatted(ConsoleText.sanitize(group.groupId()),
                group.groupState(), ConsoleText.count(group.members().size(), "member"),
                GroupView.lag(totalLag(), unavailable),
                inFlight.partitions().isEmpty() ? "" : ", %,d in flight".formatted(inFlight.acquired()),
                group.groupEpoch()));
        Table table = new Table("TOPIC", "PARTITION", "START", "END", "LAG", "BEHIND", "IN FLIGHT", "FOR",
                "DELIVERIES", "BACKING OFF", "TO DEAD LETTERS");
        for (SharedPartition each : partitions) {
            SharePartitionStatus status = each.inFlight();
            table.row(each.partition().topic(), each.partition().partition(),
                    each.start() == null ? "none" : each.start(),
                    each.end() == null ? "unknown" : each.end(), each.lag(),
                    TimeLag.textIfKnown(agesMs.get(each.partition())),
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
                List<Partition> partitions, List<Member> members) {}
        List<Partition> lags = partitions
                .stream().map(each -> new Partition(PartitionJson.of(each.partition()), each.start(),
                        each.end(), each.lag(), agesMs.get(each.partition()), inFlightJson(each.inFlight())))
                .toList();
        List<Member> members = group.members().stream()
                .map(each -> new Member(each.consumerId(), each.clientId(), GroupView.address(each.host()),
                        each.memberEpoch(),
                        each.assignment().topicPartitions().stream().map(PartitionJson::of).toList()))
                .toList();
        return new Group(group.groupId(), group.groupState().toString(), "Share", group.groupEpoch(),
                group.targetAssignmentEpoch(), totalLag(), lags, members);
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
