package io.tidemark.controller.lifecycle;

import java.util.OptionalLong;

/** The last contact of a new active controller with the previous one. Called on the controller's shard. */
@FunctionalInterface
public interface FormerController {
    /**
     * Returns when this node last had contact with a node as the active controller, by the monotonic clock; empty if
     * that node was not the previous active controller, or this is not known.
     */
    OptionalLong lastContactNanos(int nodeId);
}
