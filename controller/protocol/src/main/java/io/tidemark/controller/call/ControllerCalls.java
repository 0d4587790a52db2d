package io.tidemark.controller.call;

import com.google.protobuf.Message;
import io.tidemark.common.task.Outcome;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/** Sends a node's calls to the controllers. Confined to the caller's shard, on which the callbacks run as well. */
public interface ControllerCalls {
    /** The error of a hello whose peer was reached, but ended the connection during the handshake. */
    Errors HANDSHAKE_FAILED = Errors.NETWORK_EXCEPTION;

    /**
     * Sends a request to a controller, and connects first if necessary.
     *
     * @param nodeId the controller's node id
     * @param timeoutMs how long to wait for the response, at least 1
     * @param callback receives the outcome, exactly once, after this method has returned
     */
    void call(int nodeId, Message request, long timeoutMs, Consumer<Outcome<Message>> callback);

    /** Closes the connection to a controller, if there is one; its calls fail. */
    void disconnect(int nodeId);

    /**
     * Replaces a connection that has fallen silent; its calls fail. Where connecting takes time, the old connection
     * stays in use until the new one is ready, and is kept if it responds first.
     */
    default void replaceConnection(int nodeId) {
        disconnect(nodeId);
    }
}
