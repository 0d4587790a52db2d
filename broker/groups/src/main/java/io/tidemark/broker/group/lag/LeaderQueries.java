package io.tidemark.broker.group.lag;

import io.tidemark.broker.peer.OneOffFetch;
import io.tidemark.broker.peer.Peers;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Countdown;
import io.tidemark.replication.record.NextRecordSearch;
import io.tidemark.replication.record.NextRecordTime;
import io.tidemark.replication.record.RecordBatch;
import java.nio.ByteBuffer;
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
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/**
 * Asks one leader for the ends of its partitions, and then for the times of records at which groups will continue, one
 * request after the other. Each is a fetch that wants no bytes: its response has the ends of all partitions, and one
 * batch of the first that has any, whose time is read too. Owned by a shard.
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

    private record Position(TopicIdPartition partition, long offset) {}

    /** @param outOfRange the log start offsets of the partitions that lack the offset that was asked for */
    private record FetchedEnds(List<PartitionEnds> ends, List<Position> outOfRange) {}

    private final Shard shard;
    private final Peers peers;
    private final int leader;
    private final Map<TopicIdPartition, NavigableSet<Long>> committed;
    private final boolean withTimes;
    private final Consumer<Map<TopicIdPartition, PartitionEnds>> callback;
    private final Queue<List<Position>> requests = new ArrayDeque<>();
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
            requests.add(
                    List.copyOf(positions.subList(from, Math.min(positions.size(), from + MAX_PARTITIONS))));
    }

    /** Sends the next request, or ends. */
    private void next() {
        while (requests.isEmpty() && step != Step.DONE)
            begin(step.next());
        List<Position> positions = requests.poll();
        if (positions == null) {
            callback.accept(results);
            return;
        }
        OneOffFetch fetch = OneOffFetch.asBroker(1);
        positions.forEach(position -> fetch.add(position.partition(), position.offset()));
        peers.send(leader, OneOffFetch.VERSION, fetch.request(), TIMEOUT_MS, response -> {
            // Read at once, since the response is valid only until this method returns.
            FetchedEnds found = response == null ? null : read(positions, fetch.read(response));
            shard.execute(() -> {
                if (found == null)
                    callback.accept(results);
                else
                    accept(found);
            });
        });
    }

    /** Leaves out the partitions with other errors. */
    private static FetchedEnds read(List<Position> positions, Map<TopicIdPartition, PartitionData> response) {
        FetchedEnds found = new FetchedEnds(new ArrayList<>(), new ArrayList<>());
        for (Position position : positions) {
            PartitionData data = response.get(position.partition());
            if (data == null)
                continue;
            if (data.errorCode() == Errors.NONE.code())
                found.ends().add(endsOf(position, data));
            else if (data.errorCode() == Errors.OFFSET_OUT_OF_RANGE.code() && data.logStartOffset() >= 0)
                found.outOfRange().add(new Position(position.partition(), data.logStartOffset()));
        }
        return found;
    }

    private static PartitionEnds endsOf(Position position, PartitionData data) {
        PartitionEnds ends = new PartitionEnds(position.partition(), data.logStartOffset(),
                data.highWatermark(), data.lastStableOffset());
        NextRecordTime time = data.records() instanceof MemoryRecords records
                ? firstRecord(records.buffer(), position.offset(), data.lastStableOffset())
                : null;
        return time == null ? ends : ends.with(List.of(time));
    }

    /** Searches the headers of whole batches for the next record; returns null if there is none. */
    private static @Nullable NextRecordTime firstRecord(ByteBuffer batches, long offset, long upTo) {
        NextRecordSearch search = new NextRecordSearch(offset, upTo);
        RecordBatch batch = new RecordBatch();
        int at = batches.position();
        while (batches.limit() - at >= RecordBatch.HEADER_BYTES) {
            NextRecordTime found = search.add(batch.wrap(batches, at));
            if (found != null)
                return found;
            if (batch.sizeInBytes() < RecordBatch.HEADER_BYTES || batch.sizeInBytes() > batches.limit() - at)
                break;
            at += batch.sizeInBytes();
        }
        NextRecordTime nothing = search.nothingFound();
        return nothing.to() > offset ? nothing : null;
    }

    private void begin(Step next) {
        step = next;
        if (next == Step.OUT_OF_RANGE)
            add(outOfRange);
        if (next == Step.TIMES && withTimes)
            addSearches();
    }

    private void accept(FetchedEnds found) {
        found.ends().forEach(ends -> results.merge(ends.partition(), ends, this::newer));
        if (step == Step.ENDS)
            outOfRange.addAll(found.outOfRange());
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
                    requests.add(List.of(new Position(each.getKey(), from.getAsLong())));
            }
        }
    }
}
