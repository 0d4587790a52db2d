package io.tidemark.broker.sim.load;

import io.tidemark.broker.follow.SimulatedFetchers;
import io.tidemark.broker.sim.ClusterBroker;
import io.tidemark.broker.sim.ClusterProducers;
import io.tidemark.broker.sim.ClusterWorld;
import io.tidemark.broker.sim.SimulatedPartition;
import io.tidemark.broker.sim.link.SimulatedLink;
import io.tidemark.replication.partition.Partition;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.apache.kafka.common.message.FetchRequestData;

/** The usual producers, with fetches so small that partitions change their lanes. Counts that, and held writes. */
final class HeldProducers extends ClusterProducers {
    private boolean hasHeldWrites;
    private boolean hasBulkFetches;

    @Override
    public List<String> nodeSettings() {
        return List.of("replica.fetch.max.bytes=1000", "replica.fetch.backoff.ms=200");
    }

    @Override
    public void check(ClusterWorld world, ClusterBroker broker, SimulatedPartition partition,
            Partition here) {
        hasHeldWrites = hasHeldWrites || Objects.requireNonNull(broker.incarnation())
                .onShardOf(partition.id(), here::backpressure).heldWrites() > 0;
    }

    @Override
    public void onFollowerRequest(ClusterBroker.Incarnation leader, SimulatedLink.Request request,
            Runnable handle) {
        hasBulkFetches |= request.body() instanceof FetchRequestData fetch
                && fetch.maxBytes() == SimulatedFetchers.FIRST_BULK_BYTES;
        handle.run();
    }

    /** Runs seeds with faults. Fails if too few of them hold writes back and change lanes. */
    public static final class Runner implements LongConsumer {
        private static final int MAX_USELESS_IN_A_ROW = 10;

        private int uselessInARow;

        @Override
        public void accept(long seed) {
            HeldProducers producers = new HeldProducers();
            new ClusterWorld(seed, producers).run();
            uselessInARow = producers.hasHeldWrites && producers.hasBulkFetches ? 0 : uselessInARow + 1;
            if (uselessInARow > MAX_USELESS_IN_A_ROW)
                throw new AssertionError(uselessInARow + " seeds without a held write or a change of lanes");
        }
    }
}
