package io.tidemark.controller.lifecycle;

import io.tidemark.common.metadata.image.BrokerImage;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;

/** The state change that a heartbeat requests, given the broker's current state. */
enum HeartbeatAction {
    /** No change. */
    NONE,
    /** The broker is ready to be unfenced. */
    UNFENCE,
    /** The broker requests to be fenced. */
    FENCE,
    /** The broker requests a controlled shutdown, and may still lead partitions. */
    CONTROLLED_SHUTDOWN,
    /** The broker requests a controlled shutdown and is fenced already: it may exit. */
    SHUT_DOWN;

    /**
     * Returns the change.
     *
     * @param broker the committed state of the broker
     * @param caughtUp whether its image is new enough for it to be unfenced
     */
    static HeartbeatAction of(BrokerImage broker, BrokerHeartbeatRequestData heartbeat, boolean caughtUp) {
        boolean stopping = heartbeat.wantShutDown() || broker.isInControlledShutdown();
        if (stopping)
            return broker.isFenced() ? SHUT_DOWN : CONTROLLED_SHUTDOWN;
        if (broker.isFenced())
            return caughtUp && !heartbeat.wantFence() ? UNFENCE : NONE;
        return heartbeat.wantFence() ? FENCE : NONE;
    }
}
