package io.tidemark.broker.follow;

import io.tidemark.broker.net.link.BrokerConnector;
import io.tidemark.broker.peer.BrokerAddresses;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.port.EventLoopShard;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.partition.FetchSchedule;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.request.FetchPosition;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * The fetchers for the followers of one shard. Each broker that leads any of them has one {@link LeaderFetcher} for
 * those in sync, and another one while some catch up. Owned by the shard.
 */
public final class ShardFetchers implements FetchSchedule {

    /**
     * The dependencies that all fetchers of the shard share.
     *
     * @param brokerId this broker's id
     * @param brokerEpoch this broker's epoch in the newest metadata image
     * @param contact records which leaders do not answer
     */
    record Context(Shard shard, int brokerId, LongSupplier brokerEpoch, BrokerAddresses addresses,
            BrokerConnector connector,
            FetchSettings settings, LeaderContact contact) {
        /** Whether this broker is in the ISR of a partition. */
        boolean isInSync(Partition partition) {
            PartitionRegistration known = partition.registration();
            return known != null && known.isr().contains(brokerId);
        }
    }

    /** Which partitions a fetcher fetches for. */
    private record Source(int leader, boolean isForInSync) {}

    private final Context context;
    private final Map<Source, LeaderFetcher> bySource = new HashMap<>();
    private final Map<PartitionKey, LeaderFetcher> byPartition = new HashMap<>();

    /** Creates an instance without connections. */
    public ShardFetchers(EventLoopShard shard, NodeConfig node, LongSupplier brokerEpoch,
            BrokerAddresses addresses, BrokerConnector connector, LeaderContact contact) {
        this(new Context(shard, node.nodeId(), brokerEpoch, addresses,
                connector,
                FetchSettings.of(node), contact));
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
        LeaderFetcher fetcher = bySource
                .computeIfAbsent(new Source(next.leader(), context.isInSync(partition)), this::create);
        LeaderFetcher before = byPartition.put(key, fetcher);
        if (before != null && before != fetcher)
            before.forget(key);
        fetcher.ready(key, partition);
    }

    private LeaderFetcher create(Source source) {
        return new LeaderFetcher(context, source.leader, source.isForInSync, new LeaderFetcher.Owner() {
            @Override
            public void lost(PartitionKey key) {
                byPartition.remove(key);
            }

            @Override
            public void changedPace(Partition partition) {
                readyToFetch(partition);
            }

            @Override
            public void idle() {
                LeaderFetcher other = bySource.get(new Source(source.leader, !source.isForInSync));
                if (other == null || other.isIdle())
                    context.contact().clear(source.leader);
            }
        });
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
