package io.tidemark.controller.decision.partition;

import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.Sweep;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Moves leadership back to the preferred replicas (auto.leader.rebalance.enable). First counts, for each broker that
 * may lead, how many of its preferred partitions are led by others; then elects the brokers where that is more than
 * leader.imbalance.per.broker.percentage, wherever they are in sync.
 */
public final class PreferredLeaderSweep implements Sweep {
    /** The partitions whose preferred leader is one broker. */
    private static final class Balance {
        int partitions;
        int ledByOthers;
    }

    private final Map<Integer, Balance> balances = new HashMap<>();
    private final PartitionWalk counting = new PartitionWalk();
    private final PartitionWalk moving = new PartitionWalk();
    private final IntPredicate isSteady;
    private Set<Integer> outOfBalance = Set.of();
    private int moved;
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
        if (!counting.isAtEnd())
            return count(image, context);
        PartitionDecisions partitions = new PartitionDecisions(image, context);
        List<MetadataRecord> records = moving.step(image.topics(), context,
                (topic, partition, was) -> visit(partitions, topic, partition, was));
        moved += records.size();
        done = moving.isAtEnd();
        return records;
    }

    private List<MetadataRecord> count(ClusterImage image, DecisionContext context) {
        List<MetadataRecord> none = counting.step(image.topics(), context, (topic, partition, was) -> {
            Balance balance = balances.computeIfAbsent(was.preferredLeader(), id -> new Balance());
            balance.partitions++;
            if (was.leader() != was.preferredLeader())
                balance.ledByOthers++;
            return null;
        });
        if (counting.isAtEnd()) {
            outOfBalance = outOfBalance(image, context);
            done = outOfBalance.isEmpty();
        }
        return none;
    }

    private Set<Integer> outOfBalance(ClusterImage image, DecisionContext context) {
        int percentage = context.config().get(ReplicationKeys.LEADER_IMBALANCE_PER_BROKER_PERCENTAGE);
        Set<Integer> found = new HashSet<>();
        balances.forEach((id, balance) -> {
            boolean tooMany = 100L * balance.ledByOthers > (long) percentage * balance.partitions;
            if (tooMany && isSteady.test(id) && context.mayLead(image, id))
                found.add(id);
        });
        return found;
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

    /** Returns how many leaders were moved. */
    public int moved() {
        return moved;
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
