package io.tidemark.broker.net;

import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Sends the response to one request. Exactly one of the methods that complete it must be called, once, on any thread;
 * the request's frame is released then.
 *
 * @param <R> the response's type
 */
public interface Responder<R extends ApiMessage> {
    /** Sends the response. The network takes ownership of the message and of the file regions in it. */
    void respond(R response);

    /** Completes the request without a response, as the client requested (Produce with acks=0). */
    void respondNothing();

    /** Closes the connection, since the request cannot be responded to. */
    void closeConnection();

    /** Releases the request's frame before it is complete, because its records are no longer used. Optional. */
    default void releaseFrame() {}
}
