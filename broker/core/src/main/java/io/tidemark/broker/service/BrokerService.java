package io.tidemark.broker.service;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metrics.MetricSource;
import java.util.List;

/**
 * A part of the broker that serves clients or follows the metadata. It is all that the node knows of a feature such as
 * groups or transactions.
 */
public interface BrokerService {
    /** Returns new handlers of the requests that this service is responsible for. */
    default List<ApiHandler<?, ?>> handlers() {
        return List.of();
    }

    /** Returns the operations that this service adds to Kafka's protocol. Called once. */
    default List<NodeOperation<?>> operations() {
        return List.of();
    }

    /** Starts its periodic tasks. Called by the thread that runs the node. */
    default void begin() {}

    /** Called with each new broker epoch, on the shard that applies the metadata. */
    default void onRegistered(long epoch) {}

    /** Applies a change of the metadata. Called on the shard that applies the metadata; must not block. */
    default void onDelta(ClusterDelta delta) {}

    /** Returns the sources of this service's metrics. */
    default List<MetricSource> metrics() {
        return List.of();
    }

    /** Finishes work while a stopping broker still leads. Called by the thread that runs the node; may block for seconds. */
    default void beforeHandover() throws InterruptedException {}

    /** Ends the service. Called by the thread that runs the node, after the last request; may block for seconds. */
    default void close() throws InterruptedException {}
}
