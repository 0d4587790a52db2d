package io.tidemark.controller.decision.partition;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.BrokerFenced;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.Sweep;
import java.util.List;

/**
 * Fences a broker: removes it from all ISRs, moves its leadership, and records the fencing last. From before the first
 * step until after the last one the broker has to be in {@link DecisionContext#leaving}. The sweep ends early, without
 * a record, when the broker is unregistered, fenced, or registered anew.
 */
public final class FenceBrokerSweep implements Sweep {
    private final int brokerId;
    private final long brokerEpoch;
    private final PartitionWalk walk;
    private boolean done;

    public FenceBrokerSweep(int brokerId, long brokerEpoch) {
        this(brokerId, brokerEpoch, new PartitionWalk());
    }

    FenceBrokerSweep(int brokerId, long brokerEpoch, PartitionWalk walk) {
        this.walk = walk;
        this.brokerId = brokerId;
        this.brokerEpoch = brokerEpoch;
    }

    @Override
    public List<MetadataRecord> step(ClusterImage image, DecisionContext context) {
        BrokerImage broker = image.brokers().broker(brokerId);
        if (done || broker == null || broker.epoch() != brokerEpoch || broker.isFenced()) {
            done = true;
            return List.of();
        }
        PartitionDecisions partitions = new PartitionDecisions(image, context,
                ReplicaEligibility.departing(image, context, brokerId));
        List<MetadataRecord> records = walk.step(image.topics(), context, (topic, partition, was) -> was.isr()
                .contains(brokerId)
                        ? partitions.record(topic, partition, was, RequestedChange.none(was)) : null);
        if (walk.isAtEnd()) {
            done = true;
            records.add(MetadataRecord.newBuilder()
                    .setBrokerFenced(
                            BrokerFenced.newBuilder().setBrokerId(brokerId).setBrokerEpoch(brokerEpoch))
                    .build());
        }
        return records;
    }

    @Override
    public boolean isDone() {
        return done;
    }

    @Override
    public String toString() {
        return "fencing broker " + brokerId + " of epoch " + brokerEpoch;
    }
}
