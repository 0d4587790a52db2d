package io.tidemark.controller.decision.partition;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionChangeBuilder;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.status.StallVerdict.Reason;
import io.tidemark.controller.call.FailoverDelays;
import io.tidemark.controller.decision.DecisionContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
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
     * @param expiredDelayMs the longest {@code leader.failover.delay.ms} that is over
     */
    public record Successors(Set<Integer> working, Set<Integer> better, boolean isLasting,
            int expiredDelayMs) {}

    private final Function<TopicPartition, @Nullable Successors> successorsOf;
    private final FailoverDelays delays;
    private final boolean staysUnfenced;
    private final List<TopicPartition> movedPartitions = new ArrayList<>();
    private boolean isStillNeeded;

    /** @param successorsOf returns null for a partition that is not stalled */
    public StalledBrokerSweep(int brokerId, long brokerEpoch,
            Function<TopicPartition, @Nullable Successors> successorsOf, FailoverDelays delays,
            boolean staysUnfenced) {
        super(brokerId, brokerEpoch);
        this.successorsOf = successorsOf;
        this.delays = delays;
        this.staysUnfenced = staysUnfenced;
    }

    @Override
    protected List<MetadataRecord> advance(ClusterImage image, BrokerImage broker, DecisionContext context) {
        PartitionDecisions partitions = new PartitionDecisions(image, context);
        return walk.step(image.topics(), context, (topic, partition, was) -> {
            Successors successors = was.isr().contains(brokerId)
                    ? successorsOf.apply(new TopicPartition(topic.name(), partition)) : null;
            return successors == null ? null : visit(successors, partitions, topic, partition, was);
        });
    }

    private @Nullable MetadataRecord visit(Successors successors, PartitionDecisions partitions,
            TopicImage topic, int partition,
            PartitionImage was) {
        StallRules rules = new StallRules(brokerId, partitions, delays);
        if (rules.judge(successors, topic, was) != Reason.MOVING) {
            isStillNeeded = true;
            return null;
        }
        List<Integer> working = rules.working(successors, was);
        if (was.leader() != brokerId)
            return staysUnfenced && rules.areEnough(working, topic, was) && working.contains(was.leader())
                    ? removeFollower(topic, partition, was) : null;
        movedPartitions.add(new TopicPartition(topic.name(), partition));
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
        return movedPartitions.size();
    }

    public List<TopicPartition> movedPartitions() {
        return Collections.unmodifiableList(movedPartitions);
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
