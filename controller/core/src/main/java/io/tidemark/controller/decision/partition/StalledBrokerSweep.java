package io.tidemark.controller.decision.partition;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionChangeBuilder;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.decision.DecisionContext;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Moves the leadership of a stalled broker's partitions to replicas that are doing better. The new ISR has only members
 * that work, since its writers would otherwise wait as before. If the broker cannot be fenced, it is also removed from
 * the ISRs in which it follows, as far as they have enough other members that work.
 */
public final class StalledBrokerSweep extends BrokerSweep {
    /**
     * How the other brokers compare with the stalled one.
     *
     * @param working those whose shards and disks have worked during the stall
     * @param better those of them that have had no such delays themselves
     * @param isLasting whether the stall has lasted so long that readers get a leader even if writers then lack replicas
     */
    public record Successors(Set<Integer> working, Set<Integer> better, boolean isLasting) {}

    private final Predicate<TopicPartition> isStalled;
    private final Successors successors;
    private final boolean staysUnfenced;
    private final boolean keepsAsyncTopics;
    private int moved;
    private boolean isStillNeeded;

    /** @param keepsAsyncTopics whether the broker stays the leader of its {@link BrokerImage#asyncTopics} */
    public StalledBrokerSweep(int brokerId, long brokerEpoch, Predicate<TopicPartition> isStalled,
            Successors successors, boolean staysUnfenced, boolean keepsAsyncTopics) {
        super(brokerId, brokerEpoch);
        this.isStalled = isStalled;
        this.successors = successors;
        this.staysUnfenced = staysUnfenced;
        this.keepsAsyncTopics = keepsAsyncTopics;
    }

    @Override
    protected List<MetadataRecord> advance(ClusterImage image, BrokerImage broker, DecisionContext context) {
        PartitionDecisions partitions = new PartitionDecisions(image, context);
        return walk.step(image.topics(), context,
                (topic, partition,
                        was) -> was.isr().contains(brokerId)
                                && isStalled.test(new TopicPartition(topic.name(), partition))
                                        ? visit(image, partitions, topic, partition, was) : null);
    }

    private @Nullable MetadataRecord visit(ClusterImage image, PartitionDecisions partitions,
            TopicImage topic, int partition,
            PartitionImage was) {
        List<Integer> working = was.isr().toList().stream()
                .filter(id -> successors.working().contains(id) && partitions.eligibility().mayLead(was, id))
                .toList();
        boolean areEnough = working.size() >= partitions.minInsyncReplicas(topic, was);
        boolean isKept = keepsAsyncTopics && was.leader() == brokerId
                && image.brokers().isAsyncTopic(topic.id());
        boolean isReplaceable = !isKept && working.stream().anyMatch(successors.better()::contains)
                && (successors.isLasting() || areEnough);
        isStillNeeded |= !isReplaceable;
        if (!isReplaceable)
            return null;
        if (was.leader() != brokerId)
            return staysUnfenced && areEnough && working.contains(was.leader())
                    ? removeFollower(topic, partition, was) : null;
        moved++;
        return partitions.record(topic, partition, was,
                RequestedChange.none(was).withIsr(BrokerIds.copyOf(working)));
    }

    /** Without a new leader epoch, the leader of an idle partition would add it again before it has fetched. */
    private @Nullable MetadataRecord removeFollower(TopicImage topic, int partition, PartitionImage was) {
        return new PartitionChangeBuilder(topic.id(), partition, was).isr(was.isr().minus(brokerId))
                .newLeaderEpoch().toRecord().orElse(null);
    }

    /** Returns how many leaders were moved. */
    public int moved() {
        return moved;
    }

    /** Returns whether any stalled partition would be no better off without the broker, as its leader or follower. */
    public boolean isStillNeeded() {
        return isStillNeeded;
    }

    @Override
    public String toString() {
        return "moving leaders away from the stalled broker " + brokerId;
    }
}
