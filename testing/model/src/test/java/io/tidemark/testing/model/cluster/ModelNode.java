package io.tidemark.testing.model.cluster;

import io.tidemark.replication.request.FetchPosition;
import io.tidemark.testing.model.broker.BrokerView;
import io.tidemark.testing.model.broker.FetchAnswer;
import io.tidemark.testing.model.broker.KnownBroker;
import io.tidemark.testing.model.controller.MetadataSnapshot;
import java.util.List;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.jspecify.annotations.Nullable;

/**
 * A broker, and the messages that are on their way to its process.
 *
 * @param images those that the controller has committed since the broker's own, oldest first
 * @param decision the controller's response to its proposal
 */
record ModelNode(KnownBroker broker, List<MetadataSnapshot> images,
        @Nullable AlterPartitionResponseData decision,
        List<ResponseInFlight> responses) {
    /** @param position where the response was read */
    record ResponseInFlight(FetchPosition position, FetchAnswer answer) {}

    ModelNode(KnownBroker broker) {
        this(broker, List.of(), null, List.of());
    }

    BrokerView view() {
        return broker.view();
    }

    ModelNode with(KnownBroker next) {
        return new ModelNode(next, images, decision, responses);
    }

    ModelNode withImages(List<MetadataSnapshot> next) {
        return new ModelNode(broker, next, decision, responses);
    }

    ModelNode withDecision(@Nullable AlterPartitionResponseData next) {
        return new ModelNode(broker, images, next, responses);
    }

    ModelNode withResponses(List<ResponseInFlight> next) {
        return new ModelNode(broker, images, decision, next);
    }
}
