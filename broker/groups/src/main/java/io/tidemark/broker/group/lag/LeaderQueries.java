package io.tidemark.broker.group.lag;

import io.tidemark.broker.group.lag.EndsRequest.Position;
import io.tidemark.broker.group.lag.EndsRequest.Told;
import io.tidemark.broker.peer.Peers;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Countdown;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.TopicIdPartition;

/**
 * Asks one leader for the ends of its partitions, and then for the times of records at which groups will continue, one
 * request after the other. Owned by a shard.
 */
final class LeaderQueries {
    /** The maximum number of partitions in a request. */
    static final int MAX_PARTITIONS = 500;

    /** The maximum number of requests for the time of a record: each response has a whole batch. */
    static final int MAX_SEARCHES = 50;

    private static final int TIMEOUT_MS = 5_000;

    /** The steps of a round, in their order. */
    private enum Step {
        /** Asks for the ends of all partitions. */
        ENDS,
        /** Asks again where the committed offset is not in the log any more. */
        OUT_OF_RANGE,
        /** Asks for times. */
        TIMES,
        DONE;

        Step next() {
            return switch (this) {
                case ENDS -> OUT_OF_RANGE;
                case OUT_OF_RANGE -> TIMES;
                case TIMES, DONE -> DONE;
            };
        }
    }

    private final Shard shard;
    private final Peers peers;
    private final int leader;
    private final Map<TopicIdPartition, NavigableSet<Long>> committed;
    private final boolean withTimes;
    private final Consumer<Map<TopicIdPartition, PartitionEnds>> callback;
    private final Queue<EndsRequest> requests = new ArrayDeque<>();
    private final List<Position> outOfRange = new ArrayList<>();
    private final Map<TopicIdPartition, PartitionEnds> results;
    private Step step = Step.ENDS;

    private LeaderQueries(Shard shard, Peers peers, int leader,
            Map<TopicIdPartition, NavigableSet<Long>> committed,
            Map<TopicIdPartition, PartitionEnds> before, boolean withTimes,
            Consumer<Map<TopicIdPartition, PartitionEnds>> callback) {
        this.shard = shard;
        this.peers = peers;
        this.leader = leader;
        this.committed = committed;
        this.results = new HashMap<>(before);
        this.withTimes = withTimes;
        this.callback = callback;
        add(committed.entrySet().stream().map(each -> new Position(each.getKey(), each.getValue().last()))
                .toList());
    }

    /**
     * Runs the queries to the leaders of all partitions that have one.
     *
     * @param committed the offsets of groups in the partitions
     * @param before returns earlier results for some partitions, which are kept where their leader tells nothing
     * @param withTimes whether to ask for the times of records, too
     * @param callback called once, on the shard
     */
    static void run(Shard shard, Peers peers, ClusterImage image,
            Map<TopicIdPartition, NavigableSet<Long>> committed,
            Function<Set<TopicIdPartition>, Map<TopicIdPartition, PartitionEnds>> before, boolean withTimes,
            Consumer<Map<TopicIdPartition, PartitionEnds>> callback) {
        Map<Integer, Map<TopicIdPartition, NavigableSet<Long>>> byLeader = new HashMap<>();
        committed.forEach((each, offsets) -> {
            PartitionImage partition = image.topics().partition(each.topicId(), each.partition());
            if (partition != null && partition.hasLeader())
                byLeader.computeIfAbsent(partition.leader(), _ -> new HashMap<>()).put(each, offsets);
        });
        Map<TopicIdPartition, PartitionEnds> found = new HashMap<>();
        Countdown running = new Countdown(byLeader.size() + 1, () -> callback.accept(found));
        byLeader.forEach((leader, led) -> new LeaderQueries(shard, peers, leader, led,
                before.apply(led.keySet()), withTimes, results -> {
                    found.putAll(results);
                    running.countDown();
                }).next());
        running.countDown();
    }

    private void add(List<Position> positions) {
        for (int from = 0; from < positions.size(); from += MAX_PARTITIONS)
            requests.add(new EndsRequest(
                    List.copyOf(positions.subList(from, Math.min(positions.size(), from + MAX_PARTITIONS)))));
    }

    /** Sends the next request, or ends. */
    private void next() {
        while (requests.isEmpty() && step != Step.DONE)
            begin(step.next());
        EndsRequest request = requests.poll();
        if (request == null) {
            callback.accept(results);
            return;
        }
        peers.send(leader, EndsRequest.VERSION, request.message(), TIMEOUT_MS, response -> {
            // Read at once, since the response is valid only until this method returns.
            List<Told> told = response == null ? List.of() : request.read(response);
            shard.execute(() -> {
                if (response == null)
                    callback.accept(results);
                else
                    accept(told);
            });
        });
    }

    private void begin(Step next) {
        step = next;
        if (next == Step.OUT_OF_RANGE)
            add(outOfRange);
        if (next == Step.TIMES && withTimes)
            addSearches();
    }

    private void accept(List<Told> told) {
        for (Told each : told) {
            switch (each) {
                case Told.Ends(PartitionEnds ends) -> results.merge(ends.partition(), ends, this::newer);
                case Told.OutOfRange(Position instead) -> {
                    if (step == Step.ENDS)
                        outOfRange.add(instead);
                }
            }
        }
        next();
    }

    private PartitionEnds newer(PartitionEnds before, PartitionEnds after) {
        return after.withTimesOf(before, offsets(after.partition())).with(after.times().values());
    }

    private NavigableSet<Long> offsets(TopicIdPartition partition) {
        return Objects.requireNonNull(committed.get(partition));
    }

    private void addSearches() {
        for (Map.Entry<TopicIdPartition, PartitionEnds> each : results.entrySet()) {
            for (long offset : offsets(each.getKey())) {
                OptionalLong from = each.getValue().searchFrom(offset);
                if (requests.size() == MAX_SEARCHES)
                    return;
                if (from.isPresent())
                    requests.add(new EndsRequest(List.of(new Position(each.getKey(), from.getAsLong()))));
            }
        }
    }
}
