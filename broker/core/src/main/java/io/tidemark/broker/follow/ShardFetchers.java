package io.tidemark.broker.follow;

import io.tidemark.broker.net.link.BrokerConnector;
import io.tidemark.broker.peer.BrokerAddresses;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.DirectMemory;
import io.tidemark.common.port.EventLoopShard;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.partition.FetchSchedule;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.request.FetchPosition;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.apache.kafka.common.Uuid;

/**
 * The fetchers for the followers of one shard. Each broker that leads any of them has a {@link LeaderFetcher} for
 * each {@link FetchLane} that is in use. Owned by the shard.
 */
public final class ShardFetchers implements FetchSchedule {

    /**
     * The dependencies that all fetchers of the shard share.
     *
     * @param brokerId this broker's id
     * @param brokerEpoch this broker's epoch in the newest metadata image
     * @param contact records which leaders do not answer
     */
    record Context(Shard shard, Clock clock, int brokerId, LongSupplier brokerEpoch,
            BrokerAddresses addresses,
            BrokerConnector connector,
            FetchSettings settings, LeaderContact contact) {
        /** Whether this broker is in the ISR of a partition. */
        boolean isInSync(Partition partition) {
            PartitionRegistration known = partition.registration();
            return known != null && known.isr().contains(brokerId);
        }
    }

    /** Which partitions a fetcher fetches for. */
    private record Source(int leader, FetchLane lane) {}

    private final Context context;
    private final Map<Source, LeaderFetcher> bySource = new HashMap<>();
    private final Map<PartitionKey, LeaderFetcher> byPartition = new HashMap<>();
    private final Map<Integer, BulkTopics> bulkByLeader = new HashMap<>();

    /** Creates an instance without connections. */
    public ShardFetchers(EventLoopShard shard, Clock clock, NodeConfig node, LongSupplier brokerEpoch,
            BrokerAddresses addresses, BrokerConnector connector, LeaderContact contact) {
        this(new Context(shard, clock, node.nodeId(), brokerEpoch, addresses,
                connector,
                FetchSettings.of(node, DirectMemory.maxBytes()), contact));
    }

    ShardFetchers(Context context) {
        this.context = context;
    }

    @Override
    public void readyToFetch(Partition partition) {
        FetchPosition next = partition.fetching().nextFetch();
        if (next == null)
            return;
        PartitionKey key = PartitionKey.of(partition.id());
        LeaderFetcher fetcher = fetcherOf(next.leader(), laneOf(next.leader(), key, partition));
        LeaderFetcher before = byPartition.put(key, fetcher);
        if (before != null && before != fetcher)
            before.forget(key);
        fetcher.ready(key, partition);
    }

    private FetchLane laneOf(int leader, PartitionKey key, Partition partition) {
        if (!context.isInSync(partition))
            return FetchLane.CATCHING_UP;
        return bulkTopicsOf(leader).contains(key.topicId()) ? FetchLane.BULK : FetchLane.LIGHT;
    }

    private BulkTopics bulkTopicsOf(int leader) {
        return bulkByLeader.computeIfAbsent(leader, _ -> new BulkTopics(context.settings().bulkBytes()));
    }

    /** Moves a topic's partitions only once their new connection is established, so that no writer waits for that. */
    private void moveToBulk(int leader, Uuid topicId) {
        LeaderFetcher bulk = fetcherOf(leader, FetchLane.BULK);
        if (bulk.isConnected()) {
            bulkTopicsOf(leader).add(topicId);
            fetcherOf(leader, FetchLane.LIGHT).checkLanes(topicId);
        } else
            bulk.connectAhead();
    }

    private LeaderFetcher fetcherOf(int leader, FetchLane lane) {
        return bySource.computeIfAbsent(new Source(leader, lane), this::create);
    }

    private LeaderFetcher create(Source source) {
        return new LeaderFetcher(context, source.leader, source.lane, new FetcherOwner(source));
    }

    /** Coordinates one fetcher with the others. */
    private final class FetcherOwner implements LeaderFetcher.Owner {
        private final Source source;

        FetcherOwner(Source source) {
            this.source = source;
        }

        @Override
        public void lost(PartitionKey key) {
            byPartition.remove(key);
        }

        @Override
        public void changedPace(Partition partition) {
            readyToFetch(partition);
        }

        @Override
        public FetchLane laneOf(PartitionKey key, Partition partition) {
            return ShardFetchers.this.laneOf(source.leader, key, partition);
        }

        @Override
        public void received(PartitionKey key, int bytes) {
            if (bytes > 0 && source.lane != FetchLane.CATCHING_UP
                    && bulkTopicsOf(source.leader).received(key.topicId(), bytes,
                            context.clock().monotonicMs()))
                moveToBulk(source.leader, key.topicId());
        }

        @Override
        public long memoryBytes() {
            if (source.lane.weight() == 0)
                return 0;
            int weights = 0;
            for (Map.Entry<Source, LeaderFetcher> each : bySource.entrySet())
                weights += each.getValue().isIdle() ? 0 : each.getKey().lane.weight();
            return context.settings().growth().shardBytes() / Math.max(1, weights) * source.lane.weight();
        }

        @Override
        public void idle() {
            for (FetchLane lane : FetchLane.values()) {
                LeaderFetcher other = bySource.get(new Source(source.leader, lane));
                if (other != null && !other.isIdle())
                    return;
            }
            context.contact().clear(source.leader);
            bulkByLeader.remove(source.leader);
        }
    }

    /** Closes all connections and stops fetching. */
    public void close() {
        context.shard().requireOwner(this);
        bySource.values().forEach(LeaderFetcher::close);
    }

    @Override
    public String toString() {
        return "the fetchers of " + context.shard();
    }
}
