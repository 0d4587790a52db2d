package io.tidemark.broker.node;

import io.tidemark.broker.metrics.ReplicaReading;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.sim.ClusterBroker;
import io.tidemark.common.metadata.image.TopicsImage;
import io.tidemark.common.port.Clock;
import io.tidemark.sim.SimulatedShard;
import java.util.List;
import java.util.function.LongConsumer;

/** Stops a simulated broker in the order of {@link BrokerNode}: it drains its backlog, and then hands its partitions over. */
public final class SimulatedStop {
    private SimulatedStop() {}

    /** Returns when the handover has begun; {@code runForMs} advances the simulation while the node's thread would wait. */
    public static void begin(ClusterBroker.Incarnation process, Clock clock, LongConsumer runForMs) {
        try {
            new BacklogDrain(clock, delayMs -> {
                runForMs.accept(delayMs);
                return process.replicas.shards().stream()
                        .flatMap(each -> read(each, process.images.get().topics()).stream()).toList();
            }).await();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        process.beginShutdown();
    }

    private static List<ReplicaReading> read(ShardReplicas replicas, TopicsImage topics) {
        return ((SimulatedShard) replicas.shard())
                .call(() -> replicas.partitions().stream().map(each -> ReplicaReading.of(each, topics))
                        .toList());
    }
}
