package io.tidemark.controller.decision.partition;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.controller.decision.DecisionContext;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Which brokers may lead and be in sync, for one decision: by the image and the context, and by the change that this
 * decision makes to one broker and that is not in the image yet. A replica in a lost log directory (KIP-858) may do
 * neither. Belongs to the thread that decides.
 */
final class ReplicaEligibility {
    /** The change that the decision makes to its broker. */
    private enum BrokerChange {
        NONE, DEPARTING, UNFENCING, SHUTTING_DOWN
    }

    private final ClusterImage image;
    private final DecisionContext context;
    private final BrokerChange change;
    private final int brokerId;

    /** Caches the results, which are read for each replica of each partition; as many as there are brokers. */
    private final Map<Integer, Known> known = new HashMap<>();

    /** The eligibility of one broker. */
    private record Known(@Nullable BrokerImage image, boolean mayLead, boolean mayBeInSync) {}

    private ReplicaEligibility(ClusterImage image, DecisionContext context, BrokerChange change,
            int brokerId) {
        this.image = image;
        this.context = context;
        this.change = change;
        this.brokerId = brokerId;
    }

    /** Creates it from the image and the context. */
    static ReplicaEligibility of(ClusterImage image, DecisionContext context) {
        return new ReplicaEligibility(image, context, BrokerChange.NONE, -1);
    }

    /** Creates it with a broker that is being fenced, re-registered or unregistered. */
    static ReplicaEligibility departing(ClusterImage image, DecisionContext context, int brokerId) {
        return new ReplicaEligibility(image, context, BrokerChange.DEPARTING, brokerId);
    }

    /** Creates it with a broker that a record of this decision unfences. */
    static ReplicaEligibility unfencing(ClusterImage image, DecisionContext context, int brokerId) {
        return new ReplicaEligibility(image, context, BrokerChange.UNFENCING, brokerId);
    }

    /** Creates it with a broker whose controlled shutdown begins with a record of this decision. */
    static ReplicaEligibility shuttingDown(ClusterImage image, DecisionContext context, int brokerId) {
        return new ReplicaEligibility(image, context, BrokerChange.SHUTTING_DOWN, brokerId);
    }

    /** Returns whether the broker can be elected. */
    boolean mayLead(int id) {
        return known(id).mayLead();
    }

    /** Returns whether the broker can be elected for that partition: its replica is not in a lost log directory. */
    boolean mayLead(PartitionImage partition, int id) {
        Known broker = known(id);
        return broker.mayLead() && isOnline(partition, id, broker.image());
    }

    /** Returns whether the broker can stay in that partition's ISR. */
    boolean mayBeInSync(PartitionImage partition, int id) {
        Known broker = known(id);
        return broker.mayBeInSync() && isOnline(partition, id, broker.image());
    }

    /** The log directories are known for few partitions only. */
    static boolean isOnline(PartitionImage partition, int id, @Nullable BrokerImage broker) {
        return broker == null || partition.directories().isUnknown()
                || broker.isOnline(partition.directory(id));
    }

    private Known known(int id) {
        Known before = known.get(id);
        if (before != null)
            return before;
        Known now = compute(id, image.brokers().broker(id));
        known.put(id, now);
        return now;
    }

    private Known compute(int id, @Nullable BrokerImage broker) {
        if (id != brokerId || change == BrokerChange.NONE)
            return new Known(broker, context.mayLead(image, id), context.mayBeInSync(image, id));
        boolean isShuttingDown = broker == null || broker.isInControlledShutdown();
        boolean isArriving = change == BrokerChange.UNFENCING;
        return new Known(broker, isArriving && !isShuttingDown,
                change == BrokerChange.SHUTTING_DOWN ? context.mayBeInSync(image, id) : isArriving);
    }
}
