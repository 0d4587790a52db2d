package io.tidemark.cli.kafka.topics;

import java.util.Set;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.common.TopicPartitionInfo;
import org.jspecify.annotations.Nullable;

/** The conditions by which {@code --describe} selects partitions; it shows those that meet any of the chosen ones. */
enum PartitionFilter {
    UNDER_REPLICATED("--under-replicated-partitions"), //
    UNAVAILABLE("--unavailable-partitions"), //
    UNDER_MIN_ISR("--under-min-isr-partitions"), //
    AT_MIN_ISR("--at-min-isr-partitions");

    private final String option;

    PartitionFilter(String option) {
        this.option = option;
    }

    /**
     * What the conditions depend on.
     *
     * @param reassignment the partition's unfinished reassignment, if there is one
     * @param minIsr the topic's {@code min.insync.replicas}
     * @param liveBrokers the ids of the brokers that the cluster reports
     */
    record PartitionState(TopicPartitionInfo partition, @Nullable PartitionReassignment reassignment,
            int minIsr,
            Set<Integer> liveBrokers) {
        boolean hasLeader() {
            return partition.leader() != null && !partition.leader().isEmpty();
        }

        int isr() {
            return partition.isr().size();
        }

        /** The number of replicas that the partition should have; those that a reassignment adds do not count yet. */
        int replicationFactor() {
            return reassignment == null ? partition.replicas().size()
                    : reassignment.replicas().size() - reassignment.addingReplicas().size();
        }
    }

    String option() {
        return option;
    }

    boolean matches(PartitionState state) {
        return switch (this) {
            case UNDER_REPLICATED -> state.isr() < state.replicationFactor();
            case UNAVAILABLE ->
                !state.hasLeader() || !state.liveBrokers().contains(state.partition().leader().id());
            case UNDER_MIN_ISR -> !state.hasLeader() || state.isr() < state.minIsr();
            case AT_MIN_ISR -> state.isr() == state.minIsr();
        };
    }
}
