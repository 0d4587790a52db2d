package io.tidemark.controller.decision.partition;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.Sweep;
import java.util.List;

/** A sweep over the partitions of a broker, on behalf of one of its registrations. It ends when that registration does. */
abstract class BrokerSweep implements Sweep {
    protected final int brokerId;
    protected final long brokerEpoch;
    protected final PartitionWalk walk;
    private boolean isAbandoned;

    BrokerSweep(int brokerId, long brokerEpoch) {
        this.brokerId = brokerId;
        this.brokerEpoch = brokerEpoch;
        walk = PartitionWalk.ofBroker(brokerId);
    }

    /** Whether the state of the broker still calls for the sweep. */
    protected boolean isNeeded(BrokerImage broker, DecisionContext context) {
        return true;
    }

    /** Takes the next step of the walk. */
    protected abstract List<MetadataRecord> advance(ClusterImage image, BrokerImage broker,
            DecisionContext context);

    @Override
    public final List<MetadataRecord> step(ClusterImage image, DecisionContext context) {
        BrokerImage broker = image.brokers().broker(brokerId);
        if (!isDone() && broker != null && broker.epoch() == brokerEpoch && isNeeded(broker, context))
            return advance(image, broker, context);
        isAbandoned = true;
        return List.of();
    }

    @Override
    public final boolean isDone() {
        return isAbandoned || walk.isAtEnd();
    }
}
