package io.tidemark.replication.partition;

import io.tidemark.common.port.Clock;
import io.tidemark.replication.fetch.PartitionFinder;
import io.tidemark.replication.fetch.ShardFetchSession;
import io.tidemark.replication.fetch.ShardFetchSession.FetchParams;
import io.tidemark.replication.fetch.ShardFetchSession.PartitionResult;
import io.tidemark.replication.request.FetchPosition;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.sim.SimulatedShard;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Serves the fetches of one broker incarnation: followers in sessions, consumers with single fetches. */
final class SimulatedFetchSessions implements PartitionFinder {
    private final SimulatedShard shard;
    private final Clock clock;
    private final Partition partition;
    private final Map<Integer, Session> ofFollowers = new HashMap<>();

    /** The session of one follower, as long as it has one fetch in flight. */
    private final class Session {
        private final ShardFetchSession shardFetchSession = new ShardFetchSession(shard, clock,
                SimulatedFetchSessions.this);
        private @Nullable FetchPosition known;
        private boolean isWaiting;
    }

    SimulatedFetchSessions(SimulatedShard shard, Clock clock, Partition partition) {
        this.clock = clock;
        this.shard = shard;
        this.partition = partition;
    }

    @Override
    public Partition find(TopicIdPartition id) {
        return partition;
    }

    @Override
    public Errors errorForMissing(TopicIdPartition id) {
        throw new AssertionError("it is always here");
    }

    /** @param callback called with the result; null if nothing has changed */
    void fetch(int follower, FetchPosition position, PartitionFetch fetch, long waitMs,
            Consumer<@Nullable FetchedPartition> callback) {
        Session session = ofFollowers.computeIfAbsent(follower, _ -> new Session());
        if (session.isWaiting) {
            session.shardFetchSession.close();
            session = new Session();
            ofFollowers.put(follower, session);
        }
        if (!position.equals(session.known))
            session.shardFetchSession.put(partition.id(), fetch);
        session.known = position;
        session.isWaiting = true;
        Session current = session;
        session.shardFetchSession.fetch(new FetchParams(1, fetch.maxBytes(), waitMs), found -> {
            current.isWaiting = false;
            if (!found.isEmpty())
                current.known = null;
            callback.accept(found.isEmpty() ? null : found.getFirst().data());
        });
    }

    void fetchOnce(PartitionFetch fetch, long waitMs, Consumer<FetchedPartition> callback) {
        ShardFetchSession shardFetchSession = new ShardFetchSession(shard, clock, this);
        shardFetchSession.put(partition.id(), fetch);
        shardFetchSession.fetch(new FetchParams(1, fetch.maxBytes(), waitMs), found -> {
            List<PartitionResult> results = List.copyOf(found);
            shardFetchSession.close();
            callback.accept(results.getFirst().data());
        });
    }
}
