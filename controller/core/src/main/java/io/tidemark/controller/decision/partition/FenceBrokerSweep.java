package io.tidemark.controller.decision.partition;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.BrokerFenced;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.decision.DecisionContext;
import java.util.List;

/**
 * Fences a broker: removes it from all ISRs, moves its leadership, and records the fencing last. From before the first
 * step until after the last one the broker has to be in {@link DecisionContext#leaving}. The sweep ends early, without
 * a record, when the broker is unregistered, fenced, or re-registered.
 */
public final class FenceBrokerSweep extends BrokerSweep {
    public FenceBrokerSweep(int brokerId, long brokerEpoch) {
        super(brokerId, brokerEpoch);
    }

    @Override
    protected boolean isNeeded(BrokerImage broker, DecisionContext context) {
        return !broker.isFenced();
    }

    @Override
    protected List<MetadataRecord> advance(ClusterImage image, BrokerImage broker, DecisionContext context) {
        PartitionDecisions partitions = new PartitionDecisions(image, context,
                ReplicaEligibility.departing(image, context, brokerId));
        List<MetadataRecord> records = walk.step(image.topics(), context, (topic, partition, was) -> was.isr()
                .contains(brokerId)
                        ? partitions.record(topic, partition, was, RequestedChange.none(was)) : null);
        if (walk.isAtEnd())
            records.add(MetadataRecord.newBuilder()
                    .setBrokerFenced(
                            BrokerFenced.newBuilder().setBrokerId(brokerId).setBrokerEpoch(brokerEpoch))
                    .build());
        return records;
    }

    @Override
    public String toString() {
        return "fencing broker " + brokerId + " of epoch " + brokerEpoch;
    }
}
