package io.tidemark.controller.client;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;

/** What a broker must do when the controllers do not know its epoch, according to the metadata. */
sealed interface StaleEpochAction {
    /** The metadata does not show the reason yet. */
    record AwaitMetadata() implements StaleEpochAction {}

    /** The newer epoch was given to this very process, which was registered twice. */
    record RegisterAgain() implements StaleEpochAction {}

    /**
     * This process is no longer the registered broker.
     *
     * @param sentence for the operator
     */
    record Terminate(String sentence) implements StaleEpochAction {}

    /** Evaluates an epoch that was given to {@code broker} and that the active controller does not know. */
    static StaleEpochAction of(ClusterImage image, BrokerDescription broker, long epoch) {
        BrokerImage registered = image.brokers().broker(broker.nodeId());
        if (registered == null)
            return image.brokers().lastEpoch() < epoch ? new AwaitMetadata()
                    : new Terminate(
                            "Broker %d, with epoch %d, was unregistered.".formatted(broker.nodeId(), epoch));
        if (registered.epoch() <= epoch)
            return new AwaitMetadata();
        return registered.incarnationId().equals(broker.incarnationId()) ? new RegisterAgain()
                : new Terminate(
                        "Another process registered as broker %d, with epoch %d; this one had epoch %d."
                                .formatted(broker.nodeId(), registered.epoch(), epoch));
    }
}
