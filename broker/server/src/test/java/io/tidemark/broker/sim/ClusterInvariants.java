package io.tidemark.broker.sim;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.partition.History;
import io.tidemark.replication.partition.Partition;
import io.tidemark.sim.CrashKind;
import io.tidemark.sim.SimulatedCrash;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The invariants that must hold at all times, and the ones that must hold at the end, when all brokers run again
 * without faults.
 */
final class ClusterInvariants {
    private static final long ANSWER_WITHIN_MS = 5_000;

    private final ClusterWorld world;

    /** The offset up to which each log was compared with the committed records. Each process opens its logs again. */
    private final Map<PartitionLog, Long> compared = new WeakHashMap<>();

    ClusterInvariants(ClusterWorld world) {
        this.world = world;
    }

    void check() {
        for (ClusterBroker broker : world.brokers()) {
            if (broker.isUp() && !broker.hasLostItsDisk())
                check(broker);
        }
        for (SimulatedPartition partition : world.partitions)
            isrMembersHaveWhatWasCommitted(partition);
    }

    private void check(ClusterBroker broker) {
        try {
            for (SimulatedPartition partition : world.partitions) {
                Partition here = readable(broker, partition);
                if (here != null)
                    check(broker, partition, here);
            }
        } catch (SimulatedCrash crash) {
            broker.crash(CrashKind.PROCESS, false);
        }
    }

    private static @Nullable Partition readable(ClusterBroker broker, SimulatedPartition partition) {
        ClusterBroker.Incarnation incarnation = broker.incarnation();
        return incarnation == null ? null : incarnation.readable(partition.id());
    }

    private void check(ClusterBroker broker, SimulatedPartition partition, Partition here) {
        PartitionLog log = here.log();
        if (log.highWatermark() > log.logEndOffset() || log.highWatermark() < log.logStartOffset())
            throw new AssertionError("broker " + broker.id + " has the high watermark of " + partition
                    + " at "
                    + log.highWatermark() + " of " + log.logStartOffset() + " to " + log.logEndOffset());
        PartitionRegistration known = here.registration();
        if (here.isLeader() && known != null) {
            partition.history().leads(known.leaderEpoch(), log.highWatermark());
            partition.history().begins(known.leaderEpoch(), log.logStartOffset());
        }
        logsAgreeBelowTheHighWatermark(broker, partition, log);
        world.clients.check(world, broker, partition, here);
    }

    private void logsAgreeBelowTheHighWatermark(ClusterBroker broker, SimulatedPartition partition,
            PartitionLog log) {
        long from = compared.getOrDefault(log, 0L);
        long to = log.highWatermark();
        for (History.ObservedRecord observedRecord : History.records(log, from, to))
            partition.history().readCommitted("broker " + broker.id, observedRecord);
        compared.put(log, Math.max(from, to));
    }

    /**
     * Checks that every running member of the ISR has all records that were returned as committed to a consumer or a
     * replica.
     */
    private void isrMembersHaveWhatWasCommitted(SimulatedPartition partition) {
        PartitionImage image = partition.in(world.controller.image());
        long last = partition.lastCommitted();
        for (int member : image.isr().toArray()) {
            ClusterBroker broker = world.broker(member);
            Partition here = isOfThisLife(broker) ? readable(broker, partition) : null;
            if (here != null && here.log().logEndOffset() <= last)
                throw new AssertionError("offset " + last + " of " + partition
                        + " was shown as committed, and "
                        + "broker " + member + " of " + image + " ends at " + here.log().logEndOffset());
        }
    }

    private boolean isOfThisLife(ClusterBroker broker) {
        ClusterBroker.Incarnation incarnation = broker.incarnation();
        BrokerImage known = world.controller.image().brokers().broker(broker.id);
        return incarnation != null && !broker.hasLostItsDisk() && known != null
                && known.epoch() == incarnation.epoch();
    }

    // ---- the final state

    boolean areAllInSync() {
        return world.partitions.stream().map(each -> each.in(world.controller.image()))
                .allMatch(each -> each.hasLeader() && !each.isReassigning()
                        && each.isr().size() == each.replicas().size());
    }

    boolean hasConverged() {
        return areAllInSync() && world.partitions.stream().allMatch(this::hasConverged);
    }

    private boolean hasConverged(SimulatedPartition partition) {
        PartitionImage now = partition.in(world.controller.image());
        long end = -1;
        for (int replica : now.replicas().toArray()) {
            Partition here = readable(world.broker(replica), partition);
            if (here == null
                    || !partition.registrationIn(world.controller.image()).equals(here.registration()))
                return false;
            PartitionLog log = here.log();
            if (end < 0)
                end = log.logEndOffset();
            if (log.logEndOffset() != end || log.highWatermark() != end)
                return false;
        }
        return true;
    }

    String state() {
        StringBuilder text = new StringBuilder(world.controller.toString());
        for (SimulatedPartition partition : world.partitions)
            text.append("; ").append(partition).append(' ').append(partition.in(world.controller.image()));
        for (ClusterBroker broker : world.brokers()) {
            ClusterBroker.Incarnation incarnation = broker.incarnation();
            text.append("; broker ").append(broker.id).append(": ")
                    .append(incarnation == null ? "down" : incarnation);
            for (SimulatedPartition partition : world.partitions) {
                Partition here = readable(broker, partition);
                if (here == null)
                    continue;
                PartitionLog log = here.log();
                text.append(", ").append(partition).append(here.isLeader() ? " leads " : " follows ")
                        .append(here.registration()).append(" at ").append(log.logStartOffset()).append('/')
                        .append(log.highWatermark()).append('/').append(log.logEndOffset());
            }
        }
        return text.toString();
    }

    void checkFinalState() {
        for (ClusterBroker broker : world.brokers())
            Objects.requireNonNull(broker.incarnation()).producePath().requireNoneOverdue(ANSWER_WITHIN_MS);
        for (SimulatedPartition partition : world.partitions) {
            if (!world.isCompacted(partition))
                checkFinalState(partition);
        }
    }

    private void checkFinalState(SimulatedPartition partition) {
        List<History.ObservedRecord> expected = null;
        List<PartitionLog> logs = new ArrayList<>();
        for (int replica : partition.in(world.controller.image()).replicas().toArray()) {
            Partition here = readable(world.broker(replica), partition);
            if (here == null)
                throw new AssertionError("broker " + replica + " does not hold " + partition);
            logs.add(here.log());
        }
        long start = logs.stream().mapToLong(PartitionLog::logStartOffset).max().orElse(0);
        for (PartitionLog log : logs) {
            List<History.ObservedRecord> all = History.records(log, start, log.logEndOffset());
            if (expected == null)
                expected = all;
            if (!expected.equals(all))
                throw new AssertionError(log.directory() + " differs: " + all + " and not " + expected);
        }
        if (expected == null)
            throw new AssertionError(partition + " has no replicas");
        whatWasCommittedIsThere(partition.history(), expected, start);
        whatWasAcknowledgedIsThere(partition.history(), expected, start);
        world.clients.compare(partition, expected);
    }

    private static void whatWasCommittedIsThere(History history, List<History.ObservedRecord> log,
            long start) {
        Set<History.ObservedRecord> found = new HashSet<>(log);
        for (History.ObservedRecord observedRecord : history.committed().values()) {
            if (observedRecord.offset() >= start && !found.contains(observedRecord))
                throw new AssertionError(observedRecord + " was read, and is gone");
        }
    }

    private static void whatWasAcknowledgedIsThere(History history, List<History.ObservedRecord> log,
            long start) {
        Map<Long, Integer> values = new HashMap<>();
        for (History.ObservedRecord observedRecord : log)
            values.put(observedRecord.offset(), observedRecord.value());
        for (History.Acknowledged each : history.acknowledged()) {
            Integer value = values.get(each.offset());
            if (each.offset() >= start && (value == null || value != each.value()))
                throw new AssertionError(each + " was acknowledged, and there is " + value);
        }
    }
}
