package io.tidemark.controller.decision.partition;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.record.BrokerUnregistered;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.decision.CordonedBrokers;
import io.tidemark.controller.decision.DecisionContext;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UnregisterBrokerResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * Removes a broker from the cluster at an operator's request: removes it from all ISRs and from the eligible leader
 * replicas, and records the removal last. It stays a replica of its partitions, and their last known leader. From
 * before the first step until after the last one the broker has to be in {@link DecisionContext#leaving}. The sweep
 * ends early, without a record, when the broker is unregistered or re-registered. An unfenced broker is refused
 * ({@link #refusal}), whereas Kafka unregisters it and leaves a process that serves no requests.
 */
public final class UnregisterBrokerSweep extends BrokerSweep {
    public UnregisterBrokerSweep(int brokerId, long brokerEpoch) {
        super(brokerId, brokerEpoch);
    }

    /**
     * Returns the error response to an invalid request; empty if the sweep is to be run. An unfenced broker is refused:
     * its process would have to end, and in a combined node the controller with it.
     */
    public static Optional<UnregisterBrokerResponseData> refusal(ClusterImage image,
            UnregisterBrokerRequestData request) {
        BrokerImage broker = image.brokers().broker(request.brokerId());
        if (broker == null)
            return refused(Errors.BROKER_ID_NOT_REGISTERED,
                    "Broker " + request.brokerId() + " is not registered.");
        if (!broker.isFenced())
            return refused(Errors.INVALID_REQUEST,
                    "Broker " + broker.id() + " is running: stop it first, then unregister it.");
        return Optional.empty();
    }

    private static Optional<UnregisterBrokerResponseData> refused(Errors error, String why) {
        return Optional.of(new UnregisterBrokerResponseData()
                .setErrorCode(error.code())
                .setErrorMessage(why));
    }

    @Override
    protected List<MetadataRecord> advance(ClusterImage image, BrokerImage broker, DecisionContext context) {
        PartitionDecisions partitions = new PartitionDecisions(image, context,
                ReplicaEligibility.departing(image, context, brokerId));
        List<MetadataRecord> records = walk.step(image.topics(), context,
                (topic, partition, was) -> isAffected(was)
                        ? partitions.record(topic, partition, was,
                                RequestedChange.none(was).withUncleanReplica(brokerId, false))
                        : null);
        if (!walk.isAtEnd())
            return records;
        records.addAll(CordonedBrokers.clear(image, brokerId));
        records.addAll(KeptPartitions.suspect(image, brokerId, true));
        records.add(MetadataRecord.newBuilder()
                .setBrokerUnregistered(BrokerUnregistered.newBuilder()
                        .setBrokerId(brokerId)
                        .setBrokerEpoch(brokerEpoch))
                .build());
        return records;
    }

    private boolean isAffected(PartitionImage was) {
        return was.isr().contains(brokerId) || was.eligibleLeaderReplicas().contains(brokerId);
    }

    @Override
    public String toString() {
        return "unregistering broker " + brokerId + " of epoch " + brokerEpoch;
    }
}
