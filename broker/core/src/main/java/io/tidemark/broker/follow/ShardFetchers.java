package io.tidemark.broker.follow;

import io.tidemark.broker.fetch.ShardHints;
import io.tidemark.broker.net.link.BrokerConnector;
import io.tidemark.broker.peer.BrokerAddresses;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.common.system.DirectMemory;
import io.tidemark.common.system.EventLoopShard;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.partition.FetchSchedule;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.request.FetchPosition;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * The fetchers for the followers of one shard. Each broker that leads any of them has a {@link LeaderFetcher} for
 * each {@link FetchLane} that is in use. If the leader has the partitions on several shards, its {@link ShardHints} move
 * them to an extra fetcher for each further shard. Owned by the shard.
 */
public final class ShardFetchers implements FetchSchedule {

    /** Beyond this many extra fetchers, or those that the memory allows, fetches cross the leader's threads. */
    static final int MAX_EXTRA_FETCHERS = 32;
    /** An extra fetcher without partitions is closed after this time. */
    static final long EXTRA_IDLE_MS = 5_000;
    /** The memory that an extra fetcher needs, and its largest response in the light lane. */
    private static final int EXTRA_BYTES = 2 * FetchSizer.MIN_BYTES;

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
    private record Source(int leader, FetchLane lane, int leaderShard) {

        boolean isExtra() {
            return leaderShard != ShardHints.NONE;
        }
    }

    private record Hint(Partition partition, int leaderEpoch, int leaderShard) {}

    private final Context context;
    private final Map<Source, LeaderFetcher> bySource = new HashMap<>();
    private final Map<PartitionKey, LeaderFetcher> byPartition = new HashMap<>();
    private final Map<Integer, BulkTopics> bulkByLeader = new HashMap<>();
    private final Map<PartitionKey, Hint> hints = new HashMap<>();
    private final Function<Source, LeaderFetcher> newFetcher = this::create;
    private final Function<Integer, BulkTopics> newBulkTopics;
    private int extraFetchers;

    /** Creates an instance without connections. */
    public ShardFetchers(EventLoopShard shard, Clock clock, NodeConfig node, LongSupplier brokerEpoch,
            BrokerAddresses addresses, BrokerConnector connector, LeaderContact contact) {
        this(new Context(shard, clock, node.nodeId(), brokerEpoch, addresses,
                connector,
                FetchSettings.of(node, DirectMemory.maxBytes()), contact));
    }

    ShardFetchers(Context context) {
        this.context = context;
        newBulkTopics = _ -> new BulkTopics(context.settings().bulkBytes());
    }

    @Override
    public void readyToFetch(Partition partition) {
        FetchPosition next = partition.fetching().replicated();
        if (next == null)
            return;
        PartitionKey key = PartitionKey.of(partition.id());
        LeaderFetcher fetcher = choose(key, next, laneOf(next.leader(), key, partition));
        LeaderFetcher before = byPartition.put(key, fetcher);
        if (before != null && before != fetcher)
            before.forget(key);
        fetcher.ready(key, partition);
    }

    /** Uses an extra fetcher only once it is connected, so that no writer waits for that. */
    private LeaderFetcher choose(PartitionKey key, FetchPosition next, FetchLane lane) {
        Hint hint = lane == FetchLane.CATCHING_UP ? null : hints.get(key);
        LeaderFetcher extra = hint == null || hint.leaderEpoch != next.leaderEpoch() ? null
                : openExtra(new Source(next.leader(), lane, hint.leaderShard));
        return extra != null && extra.isConnected() ? extra : fetcherOf(next.leader(), lane);
    }

    /** Returns an extra fetcher, or null if it would be one too many. */
    private @Nullable LeaderFetcher openExtra(Source source) {
        LeaderFetcher extra = bySource.get(source);
        if (extra == null && extraFetchers < Math.min(MAX_EXTRA_FETCHERS,
                context.settings().growth().shardBytes() / EXTRA_BYTES)) {
            extraFetchers++;
            extra = bySource.computeIfAbsent(source, newFetcher);
            extra.connectAhead();
        }
        return extra;
    }

    private void closeExtraIfIdle(Source source) {
        LeaderFetcher extra = bySource.get(source);
        if (extra == null || !extra.isIdle())
            return;
        extra.close();
        bySource.remove(source);
        extraFetchers--;
    }

    private Stream<LeaderFetcher> fetchersOf(int leader) {
        return bySource.entrySet().stream().filter(each -> each.getKey().leader == leader)
                .map(Map.Entry::getValue);
    }

    private FetchLane laneOf(int leader, PartitionKey key, Partition partition) {
        if (!context.isInSync(partition))
            return FetchLane.CATCHING_UP;
        return bulkTopicsOf(leader).contains(key.topicId()) ? FetchLane.BULK : FetchLane.LIGHT;
    }

    private BulkTopics bulkTopicsOf(int leader) {
        return bulkByLeader.computeIfAbsent(leader, newBulkTopics);
    }

    /** Moves a topic's partitions only once their new connection is established, so that no writer waits for that. */
    private void moveToBulk(int leader, Uuid topicId) {
        LeaderFetcher bulk = fetcherOf(leader, FetchLane.BULK);
        if (bulk.isConnected()) {
            bulkTopicsOf(leader).add(topicId);
            bySource.forEach((source, fetcher) -> {
                if (source.leader == leader && source.lane == FetchLane.LIGHT)
                    fetcher.checkLanes(topicId);
            });
        } else
            bulk.connectAhead();
    }

    private LeaderFetcher fetcherOf(int leader, FetchLane lane) {
        return bySource.computeIfAbsent(new Source(leader, lane, ShardHints.NONE), newFetcher);
    }

    private LeaderFetcher create(Source source) {
        FetchSettings settings = source.isExtra() && source.lane == FetchLane.LIGHT
                ? context.settings().limitedTo(EXTRA_BYTES)
                : context.settings();
        return new LeaderFetcher(context, source.leader, source.lane, settings, new FetcherOwner(source));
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
            hints.remove(key);
        }

        @Override
        public void hinted(Partition partition, int leaderEpoch, int leaderShard) {
            Hint hint = new Hint(partition, leaderEpoch, leaderShard);
            if (!hint.equals(hints.put(PartitionKey.of(partition.id()), hint)))
                readyToFetch(partition);
        }

        @Override
        public void connected() {
            for (Hint each : hints.values()) {
                if (each.leaderShard == source.leaderShard)
                    readyToFetch(each.partition);
            }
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
            if (source.isExtra())
                context.shard().schedule(EXTRA_IDLE_MS, () -> closeExtraIfIdle(source));
            if (!fetchersOf(source.leader).allMatch(LeaderFetcher::isIdle))
                return;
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
