package io.tidemark.controller.membership;

import io.tidemark.common.task.Outcome;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiMessage;

/** Sends a controller's own requests about the quorum. Confined to the controller's shard. */
public interface ActiveControllerCalls {
    /**
     * Sends a request once, to the controller that is most likely active. After a failure the next one is tried.
     *
     * @param callback called once, after this method has returned
     */
    <R extends ApiMessage> void send(ApiMessage request, Class<R> type, Consumer<Outcome<R>> callback);

    /** Closes the connections. */
    void close();
}
