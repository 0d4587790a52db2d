package io.tidemark.replication.partition;

import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.request.ProduceListener;
import io.tidemark.replication.request.ProduceResult;
import java.util.function.Consumer;

/** Checks that a partition answers each produce request exactly once, after it has released the request's buffer. */
final class ProduceCheck implements ProduceListener {
    private final ReplicationSimulation simulation;
    private final SimulatedBroker.Incarnation incarnation;
    private final Consumer<ProduceResult> next;
    private final long sinceMs;
    private int recordsDone;
    private int answered;

    ProduceCheck(ReplicationSimulation simulation, SimulatedBroker.Incarnation incarnation,
            Consumer<ProduceResult> next) {
        this.simulation = simulation;
        this.incarnation = incarnation;
        this.next = next;
        this.sinceMs = simulation.nowMs();
    }

    @Override
    public void recordsDone() {
        recordsDone++;
    }

    @Override
    public void answered(ProduceResult result) {
        answered++;
        if (answered > 1 || recordsDone != 1)
            throw new AssertionError("answer " + answered + " after records " + recordsDone + ": " + result);
        PartitionRegistration leads = incarnation.partition.registration();
        if (result.baseOffset() >= 0 && leads != null && incarnation.partition.isLeader())
            simulation.history.appended(leads.leaderEpoch(), incarnation.broker().id);
        next.accept(result);
    }

    /** Returns whether a response is overdue. A process that has died need not respond. */
    boolean isOverdue(long afterMs) {
        return answered == 0 && !incarnation.isOver() && simulation.nowMs() - sinceMs > afterMs;
    }

    @Override
    public String toString() {
        return "a request to broker " + incarnation.broker().id + " at " + sinceMs + " ms";
    }
}
