package io.tidemark.broker.sim;

import io.tidemark.sim.SimulatedScheduler;
import java.util.function.LongConsumer;

/** Runs a seed: even ones with three brokers, odd ones with five. Throws if an invariant is violated. */
public final class SeedRunner implements LongConsumer {
    @Override
    public void accept(long seed) {
        new ClusterWorld(seed, new ClusterProducers()).run();
    }

    /** Three brokers that lose power together. */
    public static final class OfPowerFailure implements LongConsumer {
        @Override
        public void accept(long seed) {
            new ClusterWorld(seed, 3).runWithPowerFailure();
        }
    }

    /** The same, shortly after their topics have begun or ceased to sync. */
    public static final class OfChangingSyncs implements LongConsumer {
        @Override
        public void accept(long seed) {
            new ClusterWorld(seed, 3).runWithChangingSyncs();
        }
    }

    /** Three brokers that sync and lose power together, of which one returns late. */
    public static final class OfBlackout implements LongConsumer {
        @Override
        public void accept(long seed) {
            new ClusterWorld(ClusterSeed.of(seed, 3).withDefaultContract(), new SimulatedScheduler(seed),
                    new ClusterProducers(), null).runWithBlackout();
        }
    }

    /** The same, of which one returns with an older snapshot of its volume. */
    public static final class OfRestoredSnapshot implements LongConsumer {
        @Override
        public void accept(long seed) {
            new ClusterWorld(ClusterSeed.of(seed, 3).withDefaultContract(), new SimulatedScheduler(seed),
                    new ClusterProducers(), null).runWithRestoredSnapshot();
        }
    }

    /** As {@link SeedRunner}, with consumers that commit offsets. */
    public static final class OfOffsets implements LongConsumer {
        @Override
        public void accept(long seed) {
            new ClusterWorld(seed, new OffsetCommitters()).run();
        }
    }

    /** The same, with partitions that keep old segments in remote storage. */
    public static final class OfRemoteStorage implements LongConsumer {
        @Override
        public void accept(long seed) {
            new ClusterWorld(seed, new TieredClients()).run();
        }
    }

    /** The same, with a producer that retries a batch which only the remote storage has. */
    public static final class OfLateRetries implements LongConsumer {
        @Override
        public void accept(long seed) {
            new ClusterWorld(seed, TieredClients.withLateRetries()).run();
        }
    }

    /** The same, with transactional producers. */
    public static final class OfTransactions implements LongConsumer {
        @Override
        public void accept(long seed) {
            new ClusterWorld(seed, new TransactionalClients()).run();
        }
    }
}
