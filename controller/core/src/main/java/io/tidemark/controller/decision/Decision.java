package io.tidemark.controller.decision;

import io.tidemark.common.metadata.image.ClusterImage;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Handles one kind of request on the active controller.
 *
 * @param <Q> the request, one of Kafka's
 * @param <R> its response
 */
@FunctionalInterface
public interface Decision<Q extends ApiMessage, R extends ApiMessage> {
    /**
     * Decides; never throws for the content of a request.
     *
     * @param image the newest image, with all earlier decisions
     */
    ControllerResult<R> decide(ClusterImage image, Q request, DecisionContext context);
}
