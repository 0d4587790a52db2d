package io.tidemark.common.admin.records;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.PollingPause;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.NodeStatusResult;
import io.tidemark.common.admin.cluster.NodeStatusResult.Answered;
import io.tidemark.common.admin.cluster.NodeStatusResult.NotAnswered;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.ScanGap;
import io.tidemark.common.status.ScanRange;
import io.tidemark.common.status.ScanRequest;
import io.tidemark.common.status.ScanResponse;
import io.tidemark.common.status.SearchPart;
import java.time.Duration;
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
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** A search on all leaders of a topic at once. It follows changes of leaders. */
public final class TopicSearch {
    private static final Duration STEP_TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_RANGES_PER_STEP = 1_000;
    private static final int RETRY_MS = 100;
    /** After so many, the other partitions no longer wait for one to keep the order. */
    private static final int PATIENT_FAILURES = 5;
    private static final int MAX_NAMED = 5;

    private final ClusterClient cluster;
    private final ScanRequest request;
    private final SearchCursor start;
    private final Consumer<String> notes;
    private final Map<Integer, PartitionSearch> partitions = new TreeMap<>();
    private final Map<Integer, Node> leaders = new HashMap<>();
    private long gaps;

    /**
     * Continues at a cursor.
     *
     * @param query has the topic, the filter, the isolation and the size of previews
     * @param notes receives the first offsets that cannot be searched
     */
    public TopicSearch(ClusterClient cluster, ScanRequest query, SearchCursor start, Consumer<String> notes) {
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
     * @param isMerged whether to keep the order of time across partitions, for which it waits for a match of each
     */
    public List<ConsumerRecord<byte[], byte[]>> next(int max, boolean isMerged) throws CommandException {
        if (isMerged || partitions.values().stream().noneMatch(PartitionSearch::hasMatch))
            step(isMerged ? Math.ceilDiv(max, Math.max(1, count(PartitionSearch::needsStep))) + 1 : max);
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        Queue<PartitionSearch> ready = new PriorityQueue<>(
                Comparator.comparingLong(PartitionSearch::rank).thenComparingInt(PartitionSearch::partition));
        partitions.values().stream().filter(PartitionSearch::hasMatch).forEach(ready::add);
        while (records.size() < max && !ready.isEmpty()
                && !(isMerged && count(each -> each.needsStep() && each.failures() < PATIENT_FAILURES) > 0)) {
            PartitionSearch first = ready.remove();
            records.add(first.take(request.getTopic()));
            if (first.hasMatch())
                ready.add(first);
        }
        partitions.forEach((number, each) -> each.takeGaps(gap -> note(number, gap)));
        return records;
    }

    private void step(int maxMatches) throws CommandException {
        boolean isRetry = count(each -> each.failures() > 0) > 0;
        if (isRetry && count(each -> each.needsStep() && each.failures() == 0) == 0)
            PollingPause.ofMillis(RETRY_MS);
        if (isRetry || leaders.isEmpty())
            findLeaders();
        Map<Node, List<ScanRange>> ranges = new HashMap<>();
        partitions.values().stream().filter(PartitionSearch::needsStep)
                .sorted(Comparator.comparingInt(PartitionSearch::failures)
                        .thenComparingLong(each -> each.span().covered()))
                .forEach(each -> {
                    Node leader = leaders.get(each.partition());
                    if (leader == null)
                        each.onObstacle("it has no leader");
                    else
                        ranges.computeIfAbsent(leader, _ -> new ArrayList<>()).add(each.rest());
                });
        Map<Node, NodeStatusRequest> requests = new HashMap<>();
        ranges.forEach((leader, all) -> requests.put(leader, NodeStatusRequest.newBuilder()
                .setScan(request.toBuilder().setMaxMatchesPerRange(maxMatches)
                        .addAllRanges(all.stream().limit(MAX_RANGES_PER_STEP).toList()))
                .build()));
        for (var each : cluster.nodeStatusClient().ask(requests, STEP_TIMEOUT).entrySet())
            onResult(each.getKey(), each.getValue(), Objects.requireNonNull(ranges.get(each.getKey())));
    }

    private void findLeaders() throws CommandException {
        TopicDescription topic = cluster.topic(request.getTopic(), AclOperation.READ);
        if (!topic.topicId().equals(start.topicId()))
            throw new CommandException("The topic has been created again since the search began");
        leaders.clear();
        topic.partitions().stream().filter(TopicPartitions::hasLeader)
                .forEach(each -> leaders.put(each.partition(), each.leader()));
    }

    private void onResult(Node leader, NodeStatusResult result, List<ScanRange> asked)
            throws CommandException {
        SearchPart part = result.part(SearchPart.class);
        ScanResponse response = switch (result) {
            case Answered _ when part.hasScan() -> part.getScan();
            case NotAnswered silence -> ScanResponse.newBuilder()
                    .setDelay("broker " + leader.id() + " leads it, but " + silence.detail()).build();
            default -> throw new CommandException("Broker " + leader.id()
                    + " cannot search: it is not Tidemark; use 'tidemark consume'",
                    new UnsupportedVersionException("no scan in NodeStatus"));
        };
        response.getRangesList().forEach(each -> partition(each.getPartition()).onScanned(each));
        if (response.getRangesCount() == 0)
            asked.forEach(each -> partition(each.getPartition()).onObstacle(response.getDelay()));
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
        return partitions.values().stream().filter(each -> each.failures() > 0).limit(MAX_NAMED)
                .map(PartitionSearch::obstacle).toList();
    }
}
