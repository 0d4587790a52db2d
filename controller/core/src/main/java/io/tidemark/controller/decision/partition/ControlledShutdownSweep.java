package io.tidemark.controller.decision.partition;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.BrokerInControlledShutdown;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.decision.DecisionContext;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Prepares a broker's shutdown: records first that it is shutting down, so that it gets no new leadership, and then
 * moves its leadership and removes it from the ISRs wherever another member of the ISR may lead. Elsewhere it goes on
 * leading until it stops. The sweep may be repeated after other replicas have caught up. It ends early when the broker
 * is unregistered, fenced, or re-registered.
 */
public final class ControlledShutdownSweep extends BrokerSweep {
    private int couldBeTakenOver;

    public ControlledShutdownSweep(int brokerId, long brokerEpoch) {
        super(brokerId, brokerEpoch);
    }

    @Override
    protected boolean isNeeded(BrokerImage broker, DecisionContext context) {
        return !broker.isFenced();
    }

    @Override
    protected List<MetadataRecord> advance(ClusterImage image, BrokerImage broker, DecisionContext context) {
        PartitionDecisions partitions = new PartitionDecisions(image, context,
                ReplicaEligibility.shuttingDown(image, context, brokerId));
        List<MetadataRecord> records = walk.step(image.topics(), context,
                (topic, partition, was) -> visit(partitions, topic, partition, was));
        if (!broker.isInControlledShutdown())
            records.addFirst(MetadataRecord.newBuilder()
                    .setBrokerInControlledShutdown(BrokerInControlledShutdown.newBuilder()
                            .setBrokerId(brokerId)
                            .setBrokerEpoch(brokerEpoch))
                    .build());
        return records;
    }

    private @Nullable MetadataRecord visit(PartitionDecisions partitions, TopicImage topic, int partition,
            PartitionImage was) {
        if (!was.isr().contains(brokerId))
            return null;
        PartitionDecisions.Change change = partitions.decide(topic, partition, was,
                RequestedChange.none(was));
        if (change.state().leader() == brokerId
                && was.replicas().stream().anyMatch(partitions.eligibility()::mayLead))
            couldBeTakenOver++;
        return change.record().orElse(null);
    }

    /** Returns how many partitions that the broker still leads could go to a live replica once it has caught up. */
    public int couldBeTakenOver() {
        return couldBeTakenOver;
    }

    @Override
    public String toString() {
        return "shutting down broker " + brokerId + " of epoch " + brokerEpoch;
    }
}
