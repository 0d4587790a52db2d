package io.tidemark.replication.partition;

import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedShard;
import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.Errors;

/** Reads repeatedly from start to end, from randomly chosen replicas, leader or follower. */
final class SimulatedConsumer {
    private static final long WAIT_MS = 30;

    private final ReplicationSimulation simulation;
    private final SimulatedShard shard;
    private final SeededRandomness random;
    private long position;

    SimulatedConsumer(ReplicationSimulation simulation, int id, SeededRandomness random) {
        this.simulation = simulation;
        this.random = random;
        this.shard = simulation.scheduler.shard("consumer-" + id);
        shard.execute(this::poll);
    }

    private void poll() {
        SimulatedBroker broker = simulation.broker(random.nextInt(simulation.seed.brokers()));
        simulation.send(ReplicationSimulation.CLIENT, broker.id, () -> serve(broker));
        shard.schedule(20 + random.nextInt(100), this::poll);
    }

    private void serve(SimulatedBroker broker) {
        SimulatedBroker.Incarnation incarnation = broker.incarnation();
        if (incarnation == null)
            return;
        PartitionFetch fetch = new PartitionFetch(new FetchReader.Consumer(random.oneIn(2), false), position,
                PartitionFetch.NO_EPOCH, PartitionFetch.NO_EPOCH, 200 + random.nextInt(2000));
        incarnation.sessions.fetchOnce(fetch, WAIT_MS, answer -> read(broker, fetch.fetchOffset(), answer));
    }

    private void read(SimulatedBroker broker, long from, FetchedPartition answer) {
        if (answer.records() == null) {
            boolean isDone = answer.error() == Errors.NONE && random.oneIn(20);
            if (isDone || answer.error() == Errors.OFFSET_OUT_OF_RANGE)
                position = Math.max(0, answer.logStartOffset());
            return;
        }
        ByteBuffer bytes = History.bytes(answer.records());
        shard.execute(() -> {
            for (History.ObservedRecord observedRecord : History.parse(bytes)) {
                if (observedRecord.offset() < from)
                    continue;
                simulation.history.readCommitted("broker " + broker.id, observedRecord);
                position = Math.max(position, observedRecord.offset() + 1);
            }
        });
    }
}
