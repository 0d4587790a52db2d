package io.tidemark.replication.flow;

import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.request.ProduceResult;
import io.tidemark.sim.mutation.Mutation;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.apache.kafka.common.protocol.Errors;

/**
 * A simulated client's batch on its way through a partition's back-pressure, as the Produce API passes it.
 *
 * @param isDisconnected whether the client's connection has closed
 */
public record SimulatedWrite(Partition partition, ProduceRequest request, BooleanSupplier isDisconnected,
        Object connection, long deadlineMs) implements IncomingWrite {
    /** Creates a write that keeps its order with all others that are created in this way. */
    public SimulatedWrite(Partition partition, ProduceRequest request, BooleanSupplier isDisconnected) {
        this(partition, request, isDisconnected, partition);
    }

    public SimulatedWrite(Partition partition, ProduceRequest request, BooleanSupplier isDisconnected,
            Object connection) {
        this(partition, request, isDisconnected, connection, Long.MAX_VALUE / 2);
    }

    /** Returns the same write with a deadline of half of its timeout. */
    public SimulatedWrite arrivedAt(long nowMs) {
        return new SimulatedWrite(partition, request, isDisconnected, connection,
                request.acks() == 0 ? deadlineMs : nowMs + request.timeoutMs() / 2);
    }

    /**
     * Returns a change that is not a bug: each byte counts as 8 KiB, so that the small batches of simulations with faults
     * fill the windows.
     */
    public static Mutation withSmallWindows(Class<? extends LongConsumer> simulation) {
        return new Mutation("a few small batches fill the windows", simulation, 0, WriteGate.class.getName(),
                Map.of("window.appended(bytes)", "window.appended(bytes << 13)", "window.fits(write.bytes())",
                        "window.fits(write.bytes() << 13)"));
    }

    /** Appends the batch, now or when the gate releases it. */
    public void admit() {
        if (partition.admit(this))
            proceed();
    }

    @Override
    public int bytes() {
        return request.records().remaining();
    }

    @Override
    public boolean awaitsReplication() {
        return request.acks() == ProduceRequest.ALL;
    }

    @Override
    public boolean isAbandoned() {
        return request.acks() != 0 && isDisconnected.getAsBoolean();
    }

    @Override
    public String writer() {
        return "a simulated client";
    }

    @Override
    public void proceed() {
        partition.append(request);
    }

    @Override
    public void drop() {
        partition.recordRefused(request.records());
        request.refuse(ProduceResult.failed(Errors.REQUEST_TIMED_OUT));
    }
}
