package io.tidemark.common.admin.records;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.status.ScanGap;
import io.tidemark.common.status.ScanRange;
import io.tidemark.common.status.ScanRequest;
import io.tidemark.common.status.ScanResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.Node;

/**
 * A search on all leaders of a topic at once. It follows changes of leaders.
 *
 * <p>To merge the partitions by time, it hands out a match only when no other partition can have an earlier turn. A
 * partition that has no match yet shows that by its horizon, so a recent match need not wait for the end of the scan.
 */
public final class TopicSearch {
    private static final int MAX_RANGES_PER_STEP = 1_000;
    private static final int RETRY_MS = 100;
    /** The most that matches may take while they wait for their turn. */
    private static final long MAX_HELD_BYTES = 4 << 20;
    private static final int MAX_NAMED = 5;
    private static final Comparator<PartitionSearch> BY_TURN = Comparator
            .comparing(PartitionSearch::isOverdue)
            .thenComparingLong(PartitionSearch::rank).thenComparingInt(PartitionSearch::partition);

    private final SearchLeaders cluster;
    private final ScanRequest request;
    private final SearchCursor start;
    private final Consumer<String> notes;
    private final Map<Integer, PartitionSearch> partitions = new TreeMap<>();
    private Map<Integer, Node> leaders = Map.of();
    private long gaps;
    private boolean hasLeftOrder;

    /**
     * Continues at a cursor.
     *
     * @param query has the topic, the filter, the isolation and the size of previews
     * @param notes receives the first offsets that cannot be searched, and why matches are out of order
     */
    public TopicSearch(ClusterClient cluster, ScanRequest query, SearchCursor start, Consumer<String> notes) {
        this(new ClusterLeaders(cluster), query, start, notes);
    }

    public TopicSearch(SearchLeaders cluster, ScanRequest query, SearchCursor start, Consumer<String> notes) {
        this.cluster = cluster;
        this.start = start;
        this.notes = notes;
        start.spans().forEach(each -> partitions.put(each.partition(), new PartitionSearch(each)));
        request = query.toBuilder().setTopicId(start.topicId().toString())
                .setNewestFirst(partitions.values().stream().anyMatch(PartitionSearch::isNewestFirst))
                .build();
    }

    /**
     * Does one step, and returns some matches, or none.
     *
     * @param isMerged whether to keep the order of time across partitions
     */
    public List<ConsumerRecord<byte[], byte[]>> next(int max, boolean isMerged) throws CommandException {
        if (turns(isMerged).min(BY_TURN).filter(PartitionSearch::hasMatch).isEmpty())
            step(isMerged
                    ? Math.min(max, Math.ceilDiv(max, Math.max(1, count(PartitionSearch::needsStep))) + 1)
                    : max);
        List<ConsumerRecord<byte[], byte[]>> records = take(max, isMerged);
        if (isMerged && !records.isEmpty())
            noteDisorder();
        if (isMerged
                && partitions.values().stream().mapToLong(PartitionSearch::heldBytes).sum() > MAX_HELD_BYTES)
            partitions.values().forEach(each -> each.holdAtMost(MAX_HELD_BYTES / partitions.size()));
        partitions.forEach((number, each) -> each.takeGaps(gap -> note(number, gap)));
        return records;
    }

    /** Returns whether a merged search is held up by a partition that cannot be read, and will wait only briefly. */
    public boolean isWaiting() {
        return turns(true).min(BY_TURN).filter(each -> each.isFailing() && !each.isOverdue()).isPresent();
    }

    private Stream<PartitionSearch> turns(boolean isMerged) {
        return partitions.values().stream().filter(each -> hasTurn(each, isMerged));
    }

    private static boolean hasTurn(PartitionSearch partition, boolean isMerged) {
        return partition.hasMatch() || (isMerged && partition.needsStep());
    }

    private List<ConsumerRecord<byte[], byte[]>> take(int max, boolean isMerged) {
        Queue<PartitionSearch> turns = new PriorityQueue<>(BY_TURN);
        turns(isMerged).forEach(turns::add);
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        while (records.size() < max && !turns.isEmpty() && turns.element().hasMatch()) {
            PartitionSearch first = turns.remove();
            records.add(first.take(request.getTopic()));
            if (hasTurn(first, isMerged))
                turns.add(first);
        }
        return records;
    }

    private void step(int maxMatches) throws CommandException {
        boolean isRetry = count(PartitionSearch::isFailing) > 0;
        if (isRetry && count(each -> each.needsStep() && !each.isFailing()) == 0)
            cluster.pause(RETRY_MS);
        if (isRetry || leaders.isEmpty())
            leaders = cluster.find(request.getTopic(), start.topicId());
        Map<Node, List<ScanRange>> ranges = new HashMap<>();
        // A leader may have time only for its first range, which must be the one that the others wait for.
        partitions.values().stream().filter(PartitionSearch::needsStep).sorted(BY_TURN).forEach(each -> {
            Node leader = leaders.get(each.partition());
            if (leader == null)
                each.onObstacle("it has no leader", cluster.monotonicMs());
            else
                ranges.computeIfAbsent(leader, _ -> new ArrayList<>()).add(each.rest());
        });
        Map<Node, ScanRequest> requests = new HashMap<>();
        ranges.forEach(
                (leader, all) -> requests.put(leader, request.toBuilder().setMaxMatchesPerRange(maxMatches)
                        .addAllRanges(all.stream().limit(MAX_RANGES_PER_STEP).toList()).build()));
        cluster.scan(requests)
                .forEach((leader, response) -> onResponse(response,
                        Objects.requireNonNull(ranges.get(leader))));
    }

    private void onResponse(ScanResponse response, List<ScanRange> asked) {
        long nowMs = cluster.monotonicMs();
        response.getRangesList().forEach(each -> partition(each.getPartition()).onScanned(each, nowMs));
        if (response.getRangesCount() == 0)
            asked.forEach(each -> partition(each.getPartition()).onObstacle(response.getDelay(), nowMs));
    }

    private void noteDisorder() {
        List<Integer> overdue = partitions.values().stream().filter(PartitionSearch::isOverdue)
                .map(PartitionSearch::partition).toList();
        if (hasLeftOrder || overdue.isEmpty())
            return;
        hasLeftOrder = true;
        notes.accept("The search has gone on without " + Wording.named("partition", overdue)
                + ", whose matches may follow out of order");
    }

    private void note(int partition, ScanGap gap) {
        if (gaps++ < MAX_NAMED)
            notes.accept("Skipped %s of partition %d: %s"
                    .formatted(SearchCursor.offsets(gap.getFrom(), gap.getTo()), partition, gap.getReason()));
        else if (gaps == MAX_NAMED + 1)
            notes.accept("Skipped further offsets, which the total includes");
    }

    private PartitionSearch partition(int number) {
        return Objects.requireNonNull(partitions.get(number));
    }

    private int count(Predicate<PartitionSearch> condition) {
        return (int) partitions.values().stream().filter(condition).count();
    }

    /** Stops searching a partition, which the cursor then leaves out. */
    void drop(int partition) {
        partitions.remove(partition);
    }

    public SearchCursor cursor() {
        return new SearchCursor(start.topicId(),
                partitions.values().stream().map(PartitionSearch::span).toList(), start.unavailable());
    }

    /** Returns why some of the partitions make no progress. */
    public List<String> obstacles() {
        return partitions.values().stream().filter(PartitionSearch::isFailing).limit(MAX_NAMED)
                .map(PartitionSearch::obstacle).toList();
    }
}
