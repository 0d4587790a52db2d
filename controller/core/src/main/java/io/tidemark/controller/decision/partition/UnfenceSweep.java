package io.tidemark.controller.decision.partition;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.BrokerUnfenced;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.decision.DecisionContext;
import java.util.List;

/**
 * Unfences a broker: records that first, and then elects the broker wherever there is no leader and it may lead, as a
 * member of the ISR, as an eligible leader replica, as the last known leader, or uncleanly where that is allowed. It
 * ends early when the broker is unregistered, leaving, fenced again, or re-registered.
 */
public final class UnfenceSweep extends BrokerSweep {
    private boolean started;

    public UnfenceSweep(int brokerId, long brokerEpoch) {
        super(brokerId, brokerEpoch);
    }

    @Override
    protected List<MetadataRecord> advance(ClusterImage image, BrokerImage broker, DecisionContext context) {
        started = true;
        ReplicaEligibility eligibility = broker.isFenced()
                ? ReplicaEligibility.unfencing(image, context, brokerId)
                : ReplicaEligibility.of(image, context);
        PartitionDecisions partitions = new PartitionDecisions(image, context, eligibility);
        List<MetadataRecord> records = walk.stepWithoutLeader(image.topics(), context,
                (topic, partition, was) -> partitions.record(topic, partition, was,
                        RequestedChange.none(was)));
        if (broker.isFenced())
            records.addFirst(MetadataRecord.newBuilder()
                    .setBrokerUnfenced(
                            BrokerUnfenced.newBuilder().setBrokerId(brokerId).setBrokerEpoch(brokerEpoch))
                    .build());
        return records;
    }

    /** The broker is fenced before the first step, and must not be before a later one. */
    @Override
    protected boolean isNeeded(BrokerImage broker, DecisionContext context) {
        return !context.leaving().contains(brokerId) && !(started && broker.isFenced());
    }

    @Override
    public String toString() {
        return "unfencing broker " + brokerId + " of epoch " + brokerEpoch;
    }
}
