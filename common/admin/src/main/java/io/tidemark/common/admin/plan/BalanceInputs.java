package io.tidemark.common.admin.plan;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.balance.BalanceBroker;
import io.tidemark.common.balance.BalanceInput;
import io.tidemark.common.balance.BalancePartition;
import io.tidemark.common.balance.BalancePlan;
import io.tidemark.common.balance.BrokerRole;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Converts an observed cluster for the planner, and its plan to a reassignment. */
public final class BalanceInputs {
    /** Copies leave one part in so many of each disk free. */
    private static final int RESERVE_DIVISOR = 10;

    private BalanceInputs() {}

    /**
     * Returns the input of the planner. Partitions that are being reassigned stay as they will be, and those without a
     * leader as they are, since there is nothing to copy from.
     *
     * @param drained the brokers that are to hold nothing
     * @param fixed the topics that are not to be moved
     */
    public static BalanceInput of(ObservedLayout observed, LoadSample sample, Set<Integer> drained,
            Set<String> fixed)
            throws CommandException {
        observed.layout().requireKnown(drained);
        List<BalanceBroker> brokers = new ArrayList<>();
        for (int id : observed.layout().brokerIds()) {
            LayoutBroker broker = observed.layout().broker(id);
            BrokerRole role = drained.contains(id) ? BrokerRole.DRAINED
                    : broker != null && broker.isReceiver() ? BrokerRole.ACTIVE : BrokerRole.DOWN;
            brokers.add(new BalanceBroker(id, broker == null ? null : broker.rack(), role,
                    room(sample.storage().get(id))));
        }
        Map<TopicPartition, Long> sizes = ObservedLayout.largest(sample.storage());
        Set<TopicPartition> unmovable = unmovable(observed, fixed);
        List<BalancePartition> partitions = new ArrayList<>();
        for (LayoutPartition each : observed.layout().partitions())
            partitions.add(new BalancePartition(each.id().topic(), each.id().partition(), each.replicas(),
                    sizes.getOrDefault(each.id(), each.bytes()),
                    sample.bytesPerSecond().getOrDefault(each.id(), 0L),
                    !unmovable.contains(each.id())));
        return new BalanceInput(brokers, partitions);
    }

    private static Set<TopicPartition> unmovable(ObservedLayout observed, Set<String> fixed) {
        Set<TopicPartition> unmovable = new HashSet<>(observed.reassignments().keySet());
        TopicPartitions.byId(observed.topics()).forEach((id, info) -> {
            if (fixed.contains(id.topic()) || !TopicPartitions.hasLeader(info))
                unmovable.add(id);
        });
        return unmovable;
    }

    /** How much can be copied to a broker; unlimited if it does not tell the size of its disks. */
    private static long room(@Nullable BrokerStorage storage) {
        if (storage == null)
            return 0;
        long room = 0;
        for (LogDirDescription each : storage.directories().values()) {
            if (each.error() != null)
                continue;
            if (each.usableBytes().isEmpty() || each.totalBytes().isEmpty())
                return Long.MAX_VALUE;
            room += Math.max(0,
                    each.usableBytes().getAsLong() - each.totalBytes().getAsLong() / RESERVE_DIVISOR);
        }
        return room;
    }

    public static ReassignmentPlan toReassignment(BalancePlan plan) {
        return new ReassignmentPlan(plan.moves().stream().map(PlannedMove::of).toList());
    }
}
