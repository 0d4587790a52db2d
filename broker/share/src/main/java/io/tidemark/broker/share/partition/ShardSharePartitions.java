package io.tidemark.broker.share.partition;

import io.tidemark.broker.api.FanOut;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.replica.ShardReplicas.PartitionLookup;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.common.metrics.ShardSlices;
import io.tidemark.common.port.Shard;
import io.tidemark.common.status.RedriveRequest;
import io.tidemark.common.status.RedriveResult;
import io.tidemark.replication.metadata.ClusterMetadata;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.partition.Partition;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The share partitions of one shard that sessions use. Their number is limited by that of the sessions
 * ({@code group.share.max.share.sessions}) and by the partitions of this shard. Owned by the shard.
 */
public final class ShardSharePartitions {
    private final ShardReplicas replicas;
    private final ClusterMetadata cluster;
    private final SharePartition.Ports ports;
    private final Map<SharePartitionId, SharePartition> open = new HashMap<>();

    ShardSharePartitions(ShardReplicas replicas, ClusterMetadata cluster, SharePartition.Ports ports) {
        this.replicas = replicas;
        this.cluster = cluster;
        this.ports = ports;
    }

    public Shard shard() {
        return replicas.shard();
    }

    /**
     * Takes records for a session.
     *
     * @return what it has got, and errors; empty if there is nothing now, or less than it waits for
     */
    public Map<TopicIdPartition, TakenRecords> take(ShareFetchPart wanted) {
        shard().requireOwner(this);
        Map<TopicIdPartition, TakenRecords> taken = new LinkedHashMap<>();
        if (!wanted.isLast() && !hasEnough(wanted))
            return taken;
        int records = wanted.maxRecords();
        int bytes = wanted.maxBytes();
        for (TopicIdPartition each : wanted.partitions()) {
            if (records <= 0 || bytes <= 0)
                break;
            TakenRecords found = take(wanted, each, wanted.wish(records, bytes == wanted.maxBytes()), bytes);
            if (found == null)
                continue;
            taken.put(each, found);
            if (found.isIsolated())
                break;
            bytes -= found.bytes();
            for (AcquiredRange range : found.acquired())
                records -= (int) range.count();
        }
        return taken;
    }

    /** Returns what a session holds of some partitions. */
    public SessionHoldings holdings(String groupId, long session, List<TopicIdPartition> partitions) {
        shard().requireOwner(this);
        return partitions.stream().map(each -> open.get(key(groupId, each))).filter(Objects::nonNull)
                .map(each -> each.holdings(session)).reduce(SessionHoldings.NONE, SessionHoldings::plus);
    }

    private boolean hasEnough(ShareFetchPart wanted) {
        int left = wanted.minBytes();
        for (TopicIdPartition each : wanted.partitions()) {
            if (left <= 1)
                return true;
            SharePartition partition = find(wanted, each);
            if (partition == null)
                return true;
            left -= partition.readableBytes(left);
        }
        return left <= 0;
    }

    private @Nullable TakenRecords take(ShareFetchPart wanted, TopicIdPartition id, Acquisition wish,
            int bytes) {
        SharePartition partition = find(wanted, id);
        if (partition == null)
            return TakenRecords.failed(errorOf(id));
        TakenRecords taken = partition.take(wish, bytes);
        return taken == null && wanted.isLast() ? partition.obstacle() : taken;
    }

    private Errors errorOf(TopicIdPartition id) {
        return replicas.find(id) instanceof PartitionLookup.Unavailable(Errors error) ? error
                : Errors.NOT_LEADER_OR_FOLLOWER;
    }

    /** Returns a share partition for a session, which uses it from then on; null if this broker does not lead. */
    private @Nullable SharePartition find(ShareFetchPart wanted, TopicIdPartition id) {
        SharePartition partition = findOrCreate(key(wanted.groupId(), id), id);
        if (partition != null)
            partition.join(wanted.session());
        return partition;
    }

    private @Nullable SharePartition findOrCreate(SharePartitionId key, TopicIdPartition id) {
        SharePartition known = open.get(key);
        return known == null ? create(key, id) : known;
    }

    private @Nullable SharePartition create(SharePartitionId key, TopicIdPartition id) {
        Partition source = replicas.find(id) instanceof PartitionLookup.Hosted(Partition hosted) ? hosted
                : null;
        PartitionRegistration registration = source == null ? null : source.registration();
        if (source == null || registration == null || !source.isLeader())
            return null;
        SharePartition created = new SharePartition(key,
                new LeaderLog(source, registration.leaderEpoch(), cluster), ports,
                () -> open.remove(key));
        open.put(key, created);
        created.load();
        return created;
    }

    private static SharePartitionId key(String groupId, TopicIdPartition id) {
        return new SharePartitionId(groupId, id.topicId(), id.partition());
    }

    /** Runs a task once, when there may be more for a session that has got nothing; possibly several times. */
    public void awaitMore(ShareFetchPart wanted, Runnable waiter) {
        forEachOpen(wanted.groupId(), wanted.partitions(), each -> each.awaitMore(waiter));
    }

    /** Withdraws such a task. */
    public void awaitNoMore(ShareFetchPart wanted, Runnable waiter) {
        forEachOpen(wanted.groupId(), wanted.partitions(), each -> each.awaitNoMore(waiter));
    }

    /**
     * Applies what a consumer says of the records of a partition.
     *
     * @param callback called once, on the shard: with NONE once no failure can undo it
     */
    public void acknowledge(String groupId, long session, TopicIdPartition id, List<Acknowledgement> all,
            Consumer<Errors> callback) {
        shard().requireOwner(this);
        SharePartition partition = open.get(key(groupId, id));
        if (partition != null)
            partition.acknowledge(session, all, callback);
        else
            callback.accept(replicas.find(id) instanceof PartitionLookup.Hosted(Partition hosted)
                    && hosted.isLeader() ? Errors.INVALID_RECORD_STATE : errorOf(id));
    }

    /**
     * Acknowledges records that one of the {@link DetachedLocks} holds. Unlike a session's, each record has a result of
     * its own, and NONE always means that this lock has held it.
     *
     * @param done called once, on the shard, with the result for each offset
     */
    public void acknowledgeDetached(String groupId, long owner, TopicIdPartition id, AcknowledgeType type,
            ConsumerNote note, SortedSet<Long> offsets, Consumer<LongFunction<Errors>> done) {
        shard().requireOwner(this);
        // A new leader takes a record that it has not given out yet for an invalid request.
        BiConsumer<List<Long>, Consumer<Errors>> apply = (some, callback) -> acknowledge(groupId, owner, id,
                some.stream().map(offset -> new Acknowledgement(offset, offset, type, note)).toList(),
                error -> callback
                        .accept(error == Errors.INVALID_REQUEST ? Errors.INVALID_RECORD_STATE : error));
        // A session's acknowledgement below the start offset would be confirmed without effect.
        SharePartition partition = open.get(key(groupId, id));
        long startOffset = partition == null ? 0 : partition.startOffset();
        List<Long> inFlight = offsets.stream().filter(offset -> offset >= startOffset).toList();
        apply.accept(inFlight, error -> {
            if (error == Errors.INVALID_RECORD_STATE && inFlight.size() > 1)
                acknowledgeEach(inFlight, apply, done);
            else
                done.accept(offset -> offset < startOffset ? Errors.INVALID_RECORD_STATE : error);
        });
    }

    /** Goes backwards, so that the start offset does not pass a record before its turn. */
    private static void acknowledgeEach(List<Long> offsets, BiConsumer<List<Long>, Consumer<Errors>> apply,
            Consumer<LongFunction<Errors>> done) {
        FanOut.<Long, Errors>run(offsets.reversed(),
                (offset, result) -> apply.accept(List.of(offset), result),
                results -> done.accept(offset -> {
                    int index = Collections.binarySearch(offsets, offset);
                    return index < 0 ? Errors.INVALID_RECORD_STATE : results.reversed().get(index);
                }));
    }

    /** As {@link SharePartition#redrive}. */
    public void redrive(TopicIdPartition id, RedriveRequest request, Consumer<RedriveResult> callback) {
        shard().requireOwner(this);
        SharePartition partition = findOrCreate(key(request.getGroup(), id), id);
        if (partition == null)
            callback.accept(RedriveResult.getDefaultInstance());
        else
            partition.redrive(request.getStep(), new TreeSet<>(request.getOffsetsList()), callback);
    }

    void forEachOpen(String groupId, List<TopicIdPartition> partitions, Consumer<SharePartition> action) {
        shard().requireOwner(this);
        for (TopicIdPartition each : partitions) {
            SharePartition partition = open.get(key(groupId, each));
            if (partition != null)
                action.accept(partition);
        }
    }

    /** Returns the backlogs of the share partitions that have one, with their groups. Called by the thread of the metrics. */
    List<Map.Entry<String, Backlog>> readBacklogs() throws InterruptedException {
        return ShardSlices.<SharePartitionId, Map.Entry<String, Backlog>>read(shard(), open::keySet,
                (id, rows) -> {
                    SharePartition partition = open.get(id);
                    Backlog backlog = partition == null ? Backlog.NONE : partition.backlog();
                    if (!backlog.equals(Backlog.NONE))
                        rows.add(Map.entry(id.groupId(), backlog));
                });
    }

    /** Returns what groups have in flight here. */
    Map<SharePartitionId, InFlightSummary> summaries(Set<String> groupIds) {
        shard().requireOwner(this);
        Map<SharePartitionId, InFlightSummary> summaries = new HashMap<>();
        open.forEach((id, partition) -> {
            InFlightSummary summary = groupIds.contains(id.groupId()) ? partition.summary() : null;
            if (summary != null)
                summaries.put(id, summary);
        });
        return summaries;
    }
}
