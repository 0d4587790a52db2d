package io.tidemark.replication.partition;

import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.sim.CrashKind;
import io.tidemark.sim.SimulatedCrash;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The invariants that are checked during the simulation, and at the end, when all brokers are up and no more faults
 * are injected.
 */
final class ReplicationInvariants {
    private static final long ANSWER_WITHIN_MS = 5_000;

    private final ReplicationSimulation simulation;

    /**
     * The offset up to which each broker's log was compared with the committed records, for its current incarnation.
     */
    private final Map<Integer, Long> compared = new HashMap<>();

    ReplicationInvariants(ReplicationSimulation simulation) {
        this.simulation = simulation;
    }

    void started(SimulatedBroker broker) {
        compared.put(broker.id, 0L);
    }

    void check() {
        for (SimulatedBroker broker : simulation.brokers()) {
            SimulatedBroker.Incarnation life = broker.incarnation();
            if (life == null || broker.disk.isCrashed() || !isReadable(life.partition))
                continue;
            try {
                check(broker, life.partition);
            } catch (SimulatedCrash crash) {
                broker.crash(CrashKind.PROCESS, false);
            }
        }
    }

    private static boolean isReadable(Partition partition) {
        return partition.role() instanceof Leader || partition.role() instanceof Follower;
    }

    private void check(SimulatedBroker broker, Partition partition) {
        PartitionLog log = partition.log();
        highWatermarkIsWithinTheLog(broker, log);
        if (partition.role() instanceof Leader leader) {
            simulation.history.leads(leader.leaderEpoch(), log.highWatermark());
            simulation.history.begins(leader.leaderEpoch(), log.logStartOffset());
        }
        logsAgreeBelowTheHighWatermark(broker, log);
    }

    private void highWatermarkIsWithinTheLog(SimulatedBroker broker, PartitionLog log) {
        if (log.highWatermark() > log.logEndOffset() || log.highWatermark() < log.logStartOffset())
            throw new AssertionError(
                    "broker " + broker.id + " has its high watermark at " + log.highWatermark()
                            + " of " + log.logStartOffset() + " to " + log.logEndOffset());
    }

    private void logsAgreeBelowTheHighWatermark(SimulatedBroker broker, PartitionLog log) {
        long from = compared.getOrDefault(broker.id, 0L);
        long to = log.highWatermark();
        for (History.ObservedRecord observedRecord : History.records(log, from, to))
            simulation.history.readCommitted("broker " + broker.id, observedRecord);
        compared.put(broker.id, Math.max(from, to));
    }

    // ---- at the end

    boolean areAllInSync() {
        PartitionRegistration now = simulation.controller.image().partition();
        return now.leader() >= 0 && now.isr().size() == simulation.brokers().size();
    }

    boolean hasConverged() {
        PartitionRegistration now = simulation.controller.image().partition();
        if (!areAllInSync())
            return false;
        long end = -1;
        for (SimulatedBroker broker : simulation.brokers()) {
            SimulatedBroker.Incarnation life = broker.incarnation();
            if (life == null || !now.equals(life.partition.registration()) || !isReadable(life.partition))
                return false;
            PartitionLog log = life.partition.log();
            if (end < 0)
                end = log.logEndOffset();
            if (log.logEndOffset() != end || log.highWatermark() != end)
                return false;
        }
        return true;
    }

    String state() {
        StringBuilder text = new StringBuilder(simulation.controller.toString());
        for (SimulatedBroker broker : simulation.brokers()) {
            SimulatedBroker.Incarnation life = broker.incarnation();
            text.append("; broker ").append(broker.id).append(life == null ? " is down" : "");
            if (life == null)
                continue;
            PartitionLog log = life.partition.log();
            text.append(' ').append(life.partition.role().getClass().getSimpleName()).append(' ')
                    .append(life.partition.registration()).append(" at ").append(log.logStartOffset())
                    .append('/')
                    .append(log.highWatermark()).append('/').append(log.recoveryPoint()).append('/')
                    .append(log.logEndOffset()).append(" next ")
                    .append(life.shard.call(life.partition.fetching()::nextFetch));
        }
        return text.toString();
    }

    void atTheEnd() {
        everyRequestWasAnswered();
        List<History.ObservedRecord> expected = null;
        long start = latestStart();
        for (SimulatedBroker broker : simulation.brokers()) {
            SimulatedBroker.Incarnation life = broker.incarnation();
            if (life == null)
                throw new AssertionError("broker " + broker.id + " is down");
            PartitionLog log = life.partition.log();
            List<History.ObservedRecord> all = History.records(log, start, log.logEndOffset());
            if (expected == null)
                expected = all;
            if (!expected.equals(all))
                throw new AssertionError(
                        "broker " + broker.id + " has another log: " + difference(expected, all));
        }
        if (expected == null)
            throw new AssertionError("no brokers");
        whatWasCommittedIsThere(expected, start);
        whatWasAcknowledgedIsThere(expected, start);
        for (SimulatedProducer producer : simulation.producers())
            isThereOnceAndInOrder(producer, expected);
    }

    private static String difference(List<History.ObservedRecord> expected,
            List<History.ObservedRecord> found) {
        int same = 0;
        while (same < Math.min(expected.size(), found.size()) && expected.get(same).equals(found.get(same)))
            same++;
        return expected.size() + " and " + found.size() + " records, different from "
                + expected.subList(same, Math.min(expected.size(), same + 3)) + " and "
                + found.subList(same, Math.min(found.size(), same + 3)) + " on";
    }

    /** Returns the greatest log start offset. An unacknowledged deletion may have reached only some of the brokers. */
    private long latestStart() {
        long start = 0;
        for (SimulatedBroker broker : simulation.brokers()) {
            SimulatedBroker.Incarnation life = broker.incarnation();
            if (life != null)
                start = Math.max(start, life.partition.log().logStartOffset());
        }
        return start;
    }

    private void everyRequestWasAnswered() {
        for (ProduceCheck each : simulation.produces) {
            if (each.isOverdue(ANSWER_WITHIN_MS))
                throw new AssertionError("no answer to " + each);
        }
    }

    private void whatWasCommittedIsThere(List<History.ObservedRecord> log, long start) {
        Set<History.ObservedRecord> there = new HashSet<>(log);
        for (History.ObservedRecord observedRecord : simulation.history.committed().values()) {
            if (observedRecord.offset() >= start && !there.contains(observedRecord))
                throw new AssertionError(observedRecord + " was read, and is gone");
        }
    }

    private void whatWasAcknowledgedIsThere(List<History.ObservedRecord> log, long start) {
        Map<Long, Integer> values = new HashMap<>();
        for (History.ObservedRecord observedRecord : log)
            values.put(observedRecord.offset(), observedRecord.value());
        for (History.Acknowledged each : simulation.history.acknowledged()) {
            Integer value = values.get(each.offset());
            if (each.offset() >= start && (value == null || value != each.value()))
                throw new AssertionError(each + " was acknowledged, and there is " + value);
        }
    }

    /**
     * Checks that a producer's records are there once and in order. The last batch may be there without having been
     * acknowledged.
     */
    private void isThereOnceAndInOrder(SimulatedProducer producer, List<History.ObservedRecord> log) {
        List<Integer> found = new ArrayList<>();
        for (History.ObservedRecord observedRecord : log) {
            if (observedRecord.producerId() == 100 + producer.id)
                found.add(observedRecord.value());
        }
        List<Integer> sent = producer.acknowledgedValues();
        int from = found.isEmpty() ? -1 : sent.indexOf(found.getFirst());
        List<Integer> expected = from < 0 ? List.of() : sent.subList(from, sent.size());
        if (found.size() < expected.size() || !found.subList(0, expected.size()).equals(expected))
            throw new AssertionError("producer " + producer.id + " sent " + sent + ", and there is " + found);
        if (new HashSet<>(found).size() < found.size())
            throw new AssertionError("producer " + producer.id + " has records twice: " + found);
    }
}
