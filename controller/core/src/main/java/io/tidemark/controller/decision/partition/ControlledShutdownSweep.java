package io.tidemark.controller.decision.partition;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.BrokerInControlledShutdown;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.Sweep;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Prepares a broker's shutdown: records first that it is shutting down, so that it gets no new leadership, and then
 * moves its leadership and removes it from the ISRs wherever another member of the ISR may lead. Elsewhere it goes on
 * leading until it stops. The sweep may be repeated after other replicas have caught up. It ends early when the broker
 * is unregistered, fenced, or registered anew.
 */
public final class ControlledShutdownSweep implements Sweep {
    private final int brokerId;
    private final long brokerEpoch;
    private final PartitionWalk walk;
    private int stillLeading;
    private int couldBeTakenOver;
    private boolean done;

    public ControlledShutdownSweep(int brokerId, long brokerEpoch) {
        this(brokerId, brokerEpoch, new PartitionWalk());
    }

    ControlledShutdownSweep(int brokerId, long brokerEpoch, PartitionWalk walk) {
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
                ReplicaEligibility.shuttingDown(image, context, brokerId));
        List<MetadataRecord> records = walk.step(image.topics(), context,
                (topic, partition, was) -> visit(partitions, topic, partition, was));
        if (!broker.isInControlledShutdown())
            records.addFirst(MetadataRecord.newBuilder()
                    .setBrokerInControlledShutdown(BrokerInControlledShutdown.newBuilder()
                            .setBrokerId(brokerId)
                            .setBrokerEpoch(brokerEpoch))
                    .build());
        done = walk.isAtEnd();
        return records;
    }

    private @Nullable MetadataRecord visit(PartitionDecisions partitions, TopicImage topic, int partition,
            PartitionImage was) {
        if (!was.isr().contains(brokerId))
            return null;
        PartitionDecisions.Change change = partitions.decide(topic, partition, was,
                RequestedChange.none(was));
        if (change.state().leader() == brokerId) {
            stillLeading++;
            if (was.replicas().stream().anyMatch(partitions.eligibility()::mayLead))
                couldBeTakenOver++;
        }
        return change.record().orElse(null);
    }

    /** Returns how many partitions the broker still led when the sweep reached them. */
    public int stillLeading() {
        return stillLeading;
    }

    /** Returns how many of those another live replica could lead once it has caught up. */
    public int couldBeTakenOver() {
        return couldBeTakenOver;
    }

    @Override
    public boolean isDone() {
        return done;
    }

    @Override
    public String toString() {
        return "shutting down broker " + brokerId + " of epoch " + brokerEpoch;
    }
}
