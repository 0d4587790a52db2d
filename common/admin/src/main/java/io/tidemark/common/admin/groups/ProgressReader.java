package io.tidemark.common.admin.groups;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.BrokerAnswers;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.LogOffsets;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.port.Clock;
import io.tidemark.common.status.GroupsPart;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.UnreadRange;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;

/** Reads the positions of groups, and what they have left to read. Owned by one thread, which it blocks. */
public record ProgressReader(ClusterClient cluster, Clock clock, Predicate<String> isWantedTopic) {
    private static final int GROUPS_AT_ONCE = 200;
    private static final int TIMEOUT_MS = 5_000;
    /** What a range takes in a request beside its own size. */
    private static final int FRAMING_BYTES = 4;
    private static final int MAX_REQUESTS = 50;

    public ProgressReader(ClusterClient cluster, Clock clock) {
        this(cluster, clock, _ -> true);
    }

    /** Returns the lag of each group. It is unknown for one whose offsets cannot be read. */
    public Map<String, TotalLag> totals(List<GroupListing> groups) throws CommandException {
        Map<String, TotalLag> totals = new HashMap<>();
        for (List<GroupListing> part : groups.stream().gather(Gatherers.windowFixed(GROUPS_AT_ONCE))
                .toList()) {
            Map<String, KafkaFuture<List<ReadPosition>>> offsets = request(part.stream()
                    .collect(Collectors.toMap(GroupListing::groupId,
                            each -> each.type().equals(Optional.of(GroupType.SHARE)), (one, _) -> one)));
            Map<String, Set<TopicPartition>> held = HeldPartitions.read(cluster, part, TIMEOUT_MS);
            Map<String, List<ReadPosition>> known = new HashMap<>();
            offsets.forEach((group, stored) -> known.put(group, stored.toCompletionStage()
                    .thenApply(found -> withHeld(found, held.getOrDefault(group, Set.of())))
                    .exceptionally(_ -> List.of()).toCompletableFuture().join()));
            UnaryOperator<ReadPosition> complete = completion(
                    known.values().stream().flatMap(List::stream).toList());
            known.forEach((group, positions) -> {
                TotalLag lag = TotalLag.of(positions.stream().map(complete).toList());
                totals.put(group, held.containsKey(group) ? lag : lag.incomplete());
            });
        }
        return totals;
    }

    /**
     * Returns the positions of one group, in the order of their partitions.
     *
     * @param held the partitions that its members hold
     */
    public List<ReadPosition> positions(String group, boolean isShareGroup, Set<TopicPartition> held)
            throws CommandException {
        List<ReadPosition> known = withHeld(
                cluster.await(Objects.requireNonNull(request(Map.of(group, isShareGroup)).get(group))), held);
        return known.stream().map(completion(known))
                .sorted(Comparator.comparing(ReadPosition::partition, TopicPartitions.BY_NAME)).toList();
    }

    private List<ReadPosition> withHeld(List<ReadPosition> stored, Set<TopicPartition> held) {
        Set<TopicPartition> others = new HashSet<>(held);
        stored.forEach(each -> others.remove(each.partition()));
        return Stream.concat(stored.stream(), others.stream().filter(each -> isWantedTopic.test(each.topic()))
                .map(ProgressReader::unstored)).toList();
    }

    private static ReadPosition unstored(TopicPartition partition) {
        return ReadPosition.of(partition, null, null, null, null);
    }

    private Map<String, KafkaFuture<List<ReadPosition>>> request(Map<String, Boolean> isShareGroup) {
        Map<String, ListShareGroupOffsetsSpec> shares = new HashMap<>();
        Map<String, ListConsumerGroupOffsetsSpec> others = new HashMap<>();
        isShareGroup.forEach((group, isShare) -> {
            if (isShare)
                shares.put(group, new ListShareGroupOffsetsSpec());
            else
                others.put(group, new ListConsumerGroupOffsetsSpec());
        });
        var starts = cluster.admin().listShareGroupOffsets(shares,
                new ListShareGroupOffsetsOptions().timeoutMs(TIMEOUT_MS));
        var commits = cluster.admin().listConsumerGroupOffsets(others,
                new ListConsumerGroupOffsetsOptions().timeoutMs(TIMEOUT_MS));
        Map<String, KafkaFuture<List<ReadPosition>>> all = new HashMap<>();
        shares.keySet().forEach(
                each -> all.put(each, starts.partitionsToOffsetInfo(each).thenApply(found -> stored(found,
                        SharePartitionOffsetInfo::startOffset, SharePartitionOffsetInfo::lag))));
        others.keySet().forEach(each -> all.put(each, commits.partitionsToOffsetAndMetadata(each)
                .thenApply(found -> stored(found, OffsetAndMetadata::offset, _ -> Optional.empty()))));
        return all;
    }

    private <T> List<ReadPosition> stored(Map<TopicPartition, T> found, ToLongFunction<T> offset,
            Function<T, Optional<Long>> lag) {
        return found.entrySet().stream()
                .filter(each -> isWantedTopic.test(each.getKey().topic()))
                .map(each -> each.getValue() == null ? unstored(each.getKey())
                        : ReadPosition.of(each.getKey(), offset.applyAsLong(each.getValue()), null, null,
                                lag.apply(each.getValue()).orElse(null)))
                .toList();
    }

    /** Asks the leaders about all positions, and returns what adds their answers to one. */
    private UnaryOperator<ReadPosition> completion(List<ReadPosition> stored) throws CommandException {
        Map<TopicPartition, Long> ends = offsets(stored.stream(), OffsetSpec.latest());
        Map<TopicPartition, Long> starts = offsets(
                stored.stream().filter(each -> each.offset() < ends.getOrDefault(each.partition(), 0L)),
                OffsetSpec.earliest());
        Function<ReadPosition, UnreadRange> range = each -> UnreadRange.newBuilder()
                .setTopic(each.partition().topic()).setPartition(each.partition().partition())
                .setFrom(Math.max(each.offset(), starts.getOrDefault(each.partition(), 0L)))
                .setTo(ends.getOrDefault(each.partition(), 0L)).build();
        Map<UnreadRange, UnreadRange> answers = readNextRecords(cluster,
                stored.stream().map(range).filter(each -> each.getFrom() < each.getTo()).distinct().toList());
        return each -> ends.containsKey(each.partition())
                ? complete(each, answers.getOrDefault(range.apply(each), range.apply(each))) : each;
    }

    private Map<TopicPartition, Long> offsets(Stream<ReadPosition> positions, OffsetSpec spec)
            throws CommandException {
        return new LogOffsets(cluster)
                .available(positions.map(ReadPosition::partition).distinct().toList(), spec).offsets();
    }

    /** Offsets that were deleted before the group read them count as lag, but have no age. */
    private ReadPosition complete(ReadPosition stored, UnreadRange unread) {
        long offset = stored.isStored() ? stored.offset() : unread.getFrom();
        long lag = unread.getWithoutRecords() && unread.getFrom() == offset ? 0
                : stored.lag().orElse(Math.max(0, unread.getTo() - offset));
        boolean isNothingLeft = lag == 0 || unread.getWithoutRecords() || unread.getFrom() >= unread.getTo();
        Optional<Long> behindMs = isNothingLeft ? Optional.of(0L)
                : Optional.of(Math.max(0, clock.wallMs() - unread.getNextRecordMs()))
                        .filter(_ -> unread.hasNextRecordMs());
        return new ReadPosition(stored.partition(), offset, stored.isStored(), Optional.of(unread.getTo()),
                Optional.of(lag), behindMs);
    }

    /** Returns the ranges with their next records, by those without. Kafka's brokers do not answer this. */
    private static Map<UnreadRange, UnreadRange> readNextRecords(ClusterClient cluster,
            List<UnreadRange> ranges) throws CommandException {
        int largest = ranges.stream().mapToInt(UnreadRange::getSerializedSize).max().orElse(0)
                + FRAMING_BYTES;
        Map<UnreadRange, UnreadRange> results = new HashMap<>();
        for (List<UnreadRange> part : ranges.stream()
                .gather(Gatherers.windowFixed(NodeStatusApi.MAX_STATUS_REQUEST_BYTES / largest))
                .limit(MAX_REQUESTS).toList()) {
            NodeStatusRequest.Builder request = NodeStatusRequest.newBuilder();
            request.getGroupsBuilder().getUnreadBuilder().addAllRanges(part);
            BrokerAnswers<GroupsPart> answers = BrokerAnswers.ask(cluster, request, GroupsPart.class,
                    GroupsPart::hasGroups);
            answers.byBroker().values().forEach(status -> status.getGroups().getUnreadList()
                    .forEach(each -> results.put(each.toBuilder().clearResult().build(), each)));
            if (!answers.missing().isEmpty())
                break;
        }
        return results;
    }
}
