package io.tidemark.controller.active;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.DecisionContext;

/**
 * An operation that the active controller decides once, in its turn.
 *
 * @param <R> the type of the response
 */
@FunctionalInterface
public interface ControllerCommand<R> {
    /**
     * Decides on the newest image, which contains all earlier decisions.
     *
     * @throws RuntimeException only for a bug in the decision: the command is refused and changes nothing
     */
    ControllerResult<R> decide(ClusterImage image, DecisionContext context);

    /** Returns how many bytes the command holds while it is queued. */
    default int requestBytes() {
        return 0;
    }

    /** Returns how many bytes a response holds while it waits for batches to be committed. */
    default int responseBytes(R response) {
        return 0;
    }
}
