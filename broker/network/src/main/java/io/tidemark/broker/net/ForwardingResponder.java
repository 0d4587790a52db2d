package io.tidemark.broker.net;

import org.apache.kafka.common.protocol.ApiMessage;

/** A responder that changes how a response is sent, and passes on the other calls. */
public interface ForwardingResponder<R extends ApiMessage> extends Responder<R> {
    Responder<R> responder();

    @Override
    default void respondNothing() {
        responder().respondNothing();
    }

    @Override
    default void releaseFrame() {
        responder().releaseFrame();
    }

    @Override
    default void closeConnection() {
        responder().closeConnection();
    }
}
