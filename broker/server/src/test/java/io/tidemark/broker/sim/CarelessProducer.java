package io.tidemark.broker.sim;

import io.tidemark.replication.log.Batches;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedShard;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiFunction;

/** A producer that sends batches with acks 0 or 1 to one partition, and ignores the responses. */
final class CarelessProducer {
    private static final int MAX_PAUSE_MS = 40;

    private final ClusterWorld world;
    private final SimulatedPartition partition;
    private final SimulatedShard shard;
    private final SeededRandomness random;
    private final BiFunction<int[], SeededRandomness, ByteBuffer> batchOf;
    private final Map<Integer, ProducerSocket> sockets = new HashMap<>();
    private boolean isStopped;

    CarelessProducer(ClusterWorld world, SimulatedPartition partition) {
        this(world, partition, (values, random) -> Batches.of(world.scheduler.clock().wallMs(),
                ClusterProducer.records(values, random)));
    }

    /** @param batchOf creates a batch with a record for each value */
    CarelessProducer(ClusterWorld world, SimulatedPartition partition,
            BiFunction<int[], SeededRandomness, ByteBuffer> batchOf) {
        this.batchOf = batchOf;
        this.world = world;
        this.partition = partition;
        random = world.random.fork("careless " + partition);
        shard = world.scheduler.shard("careless producer of " + partition);
        shard.execute(this::next);
    }

    void stop() {
        isStopped = true;
    }

    /** A broker closes the connection when it refuses a batch with acks=0. */
    private ProducerSocket socketAt(ClusterBroker.Incarnation incarnation) {
        return sockets.compute(incarnation.broker().id,
                (_, known) -> known != null && known.isOpenAt(incarnation) ? known
                        : new ProducerSocket(incarnation));
    }

    private void next() {
        if (isStopped)
            return;
        int to = partition.likelyLeader(world, random);
        ByteBuffer batch = batchOf.apply(world.nextValues(random), random);
        if (to >= 0)
            world.clientHost.sendDatagram(world.broker(to).host, ClusterBroker.PORT, (Runnable) () -> {
                ClusterBroker.Incarnation incarnation = world.broker(to).incarnation();
                if (incarnation != null)
                    socketAt(incarnation).produce(partition, batch, random.nextInt(2), _ -> {});
            });
        shard.schedule(random.nextInt(MAX_PAUSE_MS), this::next);
    }
}
