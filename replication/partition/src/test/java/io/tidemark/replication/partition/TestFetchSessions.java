package io.tidemark.replication.partition;

import io.tidemark.replication.fetch.PartitionFinder;
import io.tidemark.replication.fetch.ShardFetchSession;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.PartitionFetch;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Fetch sessions with the partition of {@link OneReplica}. */
final class TestFetchSessions implements PartitionFinder {
    /** All results so far; their records are released. */
    final List<FetchedPartition> results = new ArrayList<>();

    boolean isPartitionHosted = true;
    private final OneReplica it;

    TestFetchSessions(OneReplica it) {
        this.it = it;
    }

    @Override
    public @Nullable Partition find(TopicIdPartition id) {
        return isPartitionHosted ? it.partition : null;
    }

    @Override
    public Errors errorForMissing(TopicIdPartition id) {
        return Errors.NOT_LEADER_OR_FOLLOWER;
    }

    /** Opens a session and fetches. */
    ShardFetchSession open(PartitionFetch wanted, ShardFetchSession.FetchParams fetchParams) {
        ShardFetchSession session = new ShardFetchSession(it.shard, it.scheduler.clock(), this);
        it.run(() -> session.put(it.partition.id(), wanted));
        fetch(session, fetchParams);
        return session;
    }

    void fetch(ShardFetchSession session, ShardFetchSession.FetchParams fetchParams) {
        it.run(() -> session.fetch(fetchParams, answers -> answers.forEach(each -> {
            results.add(each.data());
            each.data().release();
        })));
    }
}
