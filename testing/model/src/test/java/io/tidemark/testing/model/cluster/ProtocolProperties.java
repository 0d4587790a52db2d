package io.tidemark.testing.model.cluster;

import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.testing.model.broker.BrokerView;
import io.tidemark.testing.model.broker.StoredValue;
import io.tidemark.testing.model.controller.MetadataSnapshot;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What must hold in every state, and what every state must be able to reach. */
final class ProtocolProperties {
    private ProtocolProperties() {}

    /** Returns the first invariant that a state violates, or null. */
    static @Nullable String violation(SearchScope scope, ModelState state) {
        String found = state.promises().broken();
        for (int id : SearchScope.BROKERS) {
            found = found != null ? found
                    : electableHasAllCommitted(state, state.view(id), scope.alwaysSyncs(id));
            found = found != null ? found : fencedIsNotInSync(state.metadata(), id);
            found = found != null ? found
                    : logsAgree(state.view(id), state.view(id % SearchScope.BROKERS.size() + 1));
        }
        found = found != null || !scope.isSynced() ? found : enoughAreElectable(scope, state);
        return found != null ? found : failedWritesAreNotCommitted(state);
    }

    /**
     * A broker that syncs must have the records on its disk at all times, as if it lost power in every state. Another one
     * may lack them after a power failure: it serves nothing before it registers, and the controller learns of the loss
     * then.
     */
    private static @Nullable String electableHasAllCommitted(ModelState state, BrokerView broker,
            boolean syncs) {
        PartitionImage partition = state.metadata().partition();
        List<StoredValue> committed = state.promises().committed();
        boolean isInSync = partition.isr().contains(broker.id());
        List<StoredValue> log = syncs ? broker.durableLog() : broker.log();
        if ((!isInSync && !partition.eligibleLeaderReplicas().contains(broker.id()))
                || (!syncs && broker.process().hasLostPower())
                || ClientPromises.commonLength(log, committed) == committed.size())
            return null;
        return "Broker %d is in the %s with the %s %s, but %s is committed.".formatted(broker.id(),
                isInSync ? "ISR" : "ELR", syncs ? "durable log" : "log", log, committed);
    }

    /**
     * No failure takes the eligibility of a replica that syncs. So as many as the lowest {@code min.insync.replicas} can
     * lead without the others, or one if reassignments change that number.
     */
    private static @Nullable String enoughAreElectable(SearchScope scope, ModelState state) {
        PartitionImage partition = state.metadata().partition();
        int electable = partition.isr().size() + partition.eligibleLeaderReplicas().size();
        int required = scope.targets().isEmpty() ? Math.max(0, state.promises().toleratedFailures()) + 1 : 1;
        return electable >= required ? null
                : "All replicas sync, but only %d of them may lead instead of %d.".formatted(electable,
                        required);
    }

    private static @Nullable String fencedIsNotInSync(MetadataSnapshot metadata, int id) {
        return metadata.broker(id).isFenced() && metadata.partition().isr().contains(id)
                ? "Broker %d is fenced, and in the ISR.".formatted(id) : null;
    }

    /** Two logs with the same epoch at an offset are equal up to there. */
    private static @Nullable String logsAgree(BrokerView one, BrokerView other) {
        int end = Math.min(one.log().size(), other.log().size());
        for (int offset = ClientPromises.commonLength(one.log(), other.log()); offset < end; offset++) {
            if (one.log().get(offset).leaderEpoch() == other.log().get(offset).leaderEpoch())
                return "Brokers %d and %d have the same epoch at offset %d, but the logs %s and %s."
                        .formatted(one.id(), other.id(), offset, one.log(), other.log());
        }
        return null;
    }

    /** After a second change of leader, a replica that the first successor never truncated may bring a write back. */
    private static @Nullable String failedWritesAreNotCommitted(ModelState state) {
        if (state.metadata().partition().leaderEpoch() > 1)
            return null;
        for (StoredValue each : state.promises().committed()) {
            if (state.promises().failed().indexOf(each.value()) >= 0)
                return "The write of %c has failed, but is committed: its retry is a duplicate."
                        .formatted(each.value());
        }
        return null;
    }

    /** Returns whether all replicas are in sync with a leader that has committed its log and answered all writes. */
    static boolean isSettled(ModelState state) {
        PartitionImage partition = state.metadata().partition();
        if (!partition.hasLeader() || partition.isReassigning()
                || partition.isr().size() < partition.replicas().size())
            return false;
        BrokerView leader = state.view(partition.leader());
        return leader.isLeader() && leader.proposal() == null && state.nodes().stream().allMatch(node -> {
            BrokerView broker = node.view();
            return broker.isRegistered() && node.images().isEmpty() && broker.writes().isEmpty()
                    && (!partition.replicas().contains(broker.id()) || (broker.log().equals(leader.log())
                            && broker.replica().highWatermark() == leader.log().size()));
        });
    }
}
