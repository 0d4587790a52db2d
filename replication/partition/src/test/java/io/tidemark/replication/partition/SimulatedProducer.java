package io.tidemark.replication.partition;

import io.tidemark.replication.flow.SimulatedWrite;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.request.ProduceResult;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedShard;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;

/**
 * An idempotent producer with acks=all that sends one batch at a time and retries it until it is acknowledged; or a
 * careless one, which sends with acks 0 or 1 and never retries.
 */
final class SimulatedProducer {
    private static final long ANSWER_WITHIN_MS = 600;

    final int id;
    private final ReplicationSimulation simulation;
    private final SimulatedShard shard;
    private final SeededRandomness random;
    private final boolean careless;
    private final List<Integer> acknowledgedValues = new ArrayList<>();
    private int sequence;
    private int[] values = {};
    private int attempt;
    private boolean stopped;

    SimulatedProducer(ReplicationSimulation simulation, int id, SeededRandomness random, boolean careless) {
        this.simulation = simulation;
        this.id = id;
        this.random = random;
        this.careless = careless;
        this.shard = simulation.scheduler.shard("producer-" + id);
        simulation.receive(ReplicationSimulation.CLIENT + id, shard);
        shard.execute(this::next);
    }

    void stop() {
        stopped = true;
    }

    /** The acknowledged values, in the order in which they were sent. */
    List<Integer> acknowledgedValues() {
        return acknowledgedValues;
    }

    private void next() {
        if (stopped)
            return;
        values = new int[1 + random.nextInt(4)];
        for (int i = 0; i < values.length; i++) values[i] = simulation.nextValue();
        send();
    }

    private void send() {
        if (stopped)
            return;
        int thisAttempt = ++attempt;
        int leader = simulation.guessLeader(random);
        if (leader >= 0)
            simulation.send(ReplicationSimulation.CLIENT + id, leader,
                    () -> arrive(simulation.broker(leader), thisAttempt));
        shard.schedule(careless ? random.nextInt(40) : ANSWER_WITHIN_MS, () -> {
            if (attempt == thisAttempt)
                sendAgain();
        });
    }

    private void sendAgain() {
        if (careless)
            next();
        else
            send();
    }

    private void arrive(SimulatedBroker broker, int thisAttempt) {
        SimulatedBroker.Incarnation incarnation = broker.incarnation();
        if (incarnation == null || attempt != thisAttempt)
            return;
        int acks = careless ? random.nextInt(2) : ProduceRequest.ALL;
        ProduceCheck check = new ProduceCheck(simulation, incarnation, result -> {
            requireSane(incarnation, result);
            simulation.send(broker.id, ReplicationSimulation.CLIENT + id,
                    () -> answered(thisAttempt, result));
        });
        simulation.produces.add(check);
        new SimulatedWrite(incarnation.partition,
                new ProduceRequest(batch(), AppendOrigin.CLIENT, acks, 300 + random.nextInt(300),
                        ProduceRequest.ANY_EPOCH, check),
                () -> !careless && attempt != thisAttempt)
                .arrivedAt(simulation.scheduler.clock().monotonicMs()).admit();
    }

    private ByteBuffer batch() {
        byte[][] bytes = new byte[values.length][];
        for (int i = 0; i < values.length; i++)
            bytes[i] = ByteBuffer.allocate(4 + random.nextInt(60)).putInt(0, values[i]).array();
        long timestampMs = simulation.scheduler.clock().wallMs();
        return careless ? Batches.of(timestampMs, bytes)
                : Batches.idempotent(100 + id, (short) 0, sequence, timestampMs, bytes);
    }

    private void answered(int thisAttempt, ProduceResult result) {
        if (attempt != thisAttempt || careless)
            return;
        if (result.error() == Errors.NONE) {
            for (int i = 0; i < values.length; i++) {
                simulation.history.acknowledged(result.baseOffset() + i, values[i]);
                acknowledgedValues.add(values[i]);
            }
            sequence += values.length;
            attempt++;
            shard.schedule(random.nextInt(30), this::next);
        } else {
            attempt++;
            shard.schedule(random.nextInt(60), this::send);
        }
    }

    /** Checks that the current leader returns no error that implies lost records. A stale leader may lack some. */
    private void requireSane(SimulatedBroker.Incarnation incarnation, ProduceResult result) {
        boolean leads = simulation.controller.image().partition().leader() == incarnation.broker().id
                && simulation.controller.image().partition().equals(incarnation.partition.registration());
        if (leads && impliesLostRecords(result.error()))
            throw new AssertionError("producer " + id + " at sequence " + sequence + ": " + result);
    }

    private static boolean impliesLostRecords(Errors error) {
        return error == Errors.OUT_OF_ORDER_SEQUENCE_NUMBER || error == Errors.INVALID_PRODUCER_EPOCH
                || error == Errors.CORRUPT_MESSAGE || error == Errors.INVALID_RECORD;
    }
}
