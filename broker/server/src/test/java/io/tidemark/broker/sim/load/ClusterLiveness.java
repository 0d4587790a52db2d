package io.tidemark.broker.sim.load;

import io.tidemark.broker.sim.ClusterWorld;
import io.tidemark.broker.sim.SimulatedPartition;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;

/** Checks at each commit that no leader changes, and that no healthy broker is fenced or leaves an ISR. */
final class ClusterLiveness {
    private final ClusterWorld world;
    private final Set<Integer> faulty = new HashSet<>();
    private ClusterImage before;
    private int replacedLeader = -1;

    ClusterLiveness(ClusterWorld world) {
        this.world = world;
        before = world.controller.image();
        world.controller.observe(this::check);
    }

    void markFaulty(int broker) {
        faulty.add(broker);
    }

    /** Allows the partitions of a leader to get another one. */
    void markReplaced(int leader) {
        replacedLeader = leader;
    }

    void markAllHealthy() {
        faulty.clear();
    }

    private void check() {
        ClusterImage now = world.controller.image();
        for (BrokerImage each : now.brokers().all()) {
            BrokerImage earlier = Objects.requireNonNull(before.brokers().broker(each.id()));
            if (each.isFenced() && !earlier.isFenced() && !faulty.contains(each.id()))
                throw new AssertionError("broker " + each.id() + " was fenced");
        }
        for (SimulatedPartition each : world.partitions) {
            if (before.topics().topic(each.id().topicId()) != null)
                check(each, each.in(before), each.in(now));
        }
        before = now;
    }

    private void check(SimulatedPartition partition, PartitionImage was, PartitionImage now) {
        if (now.leaderEpoch() != was.leaderEpoch() && was.leader() != replacedLeader)
            throw new AssertionError("the leader of " + partition + " has changed: " + now);
        for (int member : was.isr().toArray()) {
            if (!now.isr().contains(member) && !faulty.contains(member))
                throw new AssertionError("broker " + member + " has left the ISR of " + partition);
        }
    }
}
