package io.tidemark.controller.decision;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.ProducerIdsAllocated;
import java.util.List;
import org.apache.kafka.common.message.AllocateProducerIdsRequestData;
import org.apache.kafka.common.message.AllocateProducerIdsResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * Allocates a block of producer ids to a broker (KIP-730). No id is ever allocated twice; the unused ids of a broker
 * that died stay unused.
 */
public final class AllocateProducerIds
        implements
            Decision<AllocateProducerIdsRequestData, AllocateProducerIdsResponseData> {
    /** The number of ids in a block. */
    public static final int BLOCK_SIZE = 1_000;

    @Override
    public ControllerResult<AllocateProducerIdsResponseData> decide(ClusterImage image,
            AllocateProducerIdsRequestData request, DecisionContext context) {
        BrokerImage broker = image.brokers().broker(request.brokerId());
        if (broker == null || broker.epoch() != request.brokerEpoch())
            return refused(Errors.STALE_BROKER_EPOCH);
        long first = image.producerIds().nextProducerId();
        if (first > Long.MAX_VALUE - BLOCK_SIZE)
            return refused(Errors.UNKNOWN_SERVER_ERROR);
        ProducerIdsAllocated event = ProducerIdsAllocated.newBuilder()
                .setBrokerId(broker.id())
                .setBrokerEpoch(broker.epoch())
                .setNextProducerId(first + BLOCK_SIZE)
                .build();
        return new ControllerResult<>(
                List.of(MetadataRecord.newBuilder().setProducerIdsAllocated(event).build()),
                new AllocateProducerIdsResponseData().setProducerIdStart(first)
                        .setProducerIdLen(BLOCK_SIZE));
    }

    private static ControllerResult<AllocateProducerIdsResponseData> refused(Errors error) {
        return ControllerResult
                .withoutRecords(new AllocateProducerIdsResponseData().setErrorCode(error.code()));
    }
}
