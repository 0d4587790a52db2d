package io.tidemark.controller.decision.partition;

import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.PartitionTotals;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.Sweep;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Moves leadership back to the preferred replicas (auto.leader.rebalance.enable). The first step finds the brokers that
 * may lead, and of whose preferred partitions others lead more than leader.imbalance.per.broker.percentage. They are
 * elected wherever they are in sync.
 */
public final class PreferredLeaderSweep implements Sweep {
    private final IntPredicate isSteady;
    private PartitionWalk moving = new PartitionWalk();
    /** Empty before the first step. */
    private Set<Integer> outOfBalance = Set.of();
    private boolean done;

    public PreferredLeaderSweep() {
        this(_ -> true);
    }

    /** Creates a sweep that elects only the brokers that are steady. */
    public PreferredLeaderSweep(IntPredicate isSteady) {
        this.isSteady = isSteady;
    }

    @Override
    public List<MetadataRecord> step(ClusterImage image, DecisionContext context) {
        if (outOfBalance.isEmpty() && !done)
            begin(image, context);
        done = outOfBalance.isEmpty() || image.topics().counts().awaitingPreferredLeader() == 0;
        if (done)
            return List.of();
        PartitionDecisions partitions = new PartitionDecisions(image, context);
        List<MetadataRecord> records = moving.step(image.topics(), context,
                (topic, partition, was) -> visit(partitions, topic, partition, was));
        done = moving.isAtEnd();
        return records;
    }

    private void begin(ClusterImage image, DecisionContext context) {
        outOfBalance = outOfBalance(image, context);
        if (outOfBalance.size() == 1)
            moving = PartitionWalk.ofBroker(outOfBalance.iterator().next());
    }

    private Set<Integer> outOfBalance(ClusterImage image, DecisionContext context) {
        int percentage = context.config().get(ReplicationKeys.LEADER_IMBALANCE_PER_BROKER_PERCENTAGE);
        PartitionTotals counts = image.topics().counts();
        return image.brokers().byId().keySet().stream()
                .filter(id -> 100L * counts.notLedBy(id) > (long) percentage * counts.preferring(id)
                        && isSteady.test(id) && context.mayLead(image, id))
                .collect(Collectors.toSet());
    }

    private @Nullable MetadataRecord visit(PartitionDecisions partitions, TopicImage topic, int partition,
            PartitionImage was) {
        int preferred = was.preferredLeader();
        boolean canMove = was.leader() != preferred && was.isr().contains(preferred)
                && outOfBalance.contains(preferred) && partitions.eligibility().mayLead(preferred);
        return canMove
                ? partitions.record(topic, partition, was, RequestedChange.none(was).withPreferredLeader())
                : null;
    }

    @Override
    public boolean isDone() {
        return done;
    }

    @Override
    public String toString() {
        return "moving leaders to the preferred replicas";
    }
}
