package io.tidemark.broker.api;

import io.tidemark.broker.net.ForwardingResponder;
import io.tidemark.broker.net.Responder;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Completes a handler's response before it is sent.
 *
 * @param responder of the client
 * @param completion returns the response for the client
 */
public record CompletingResponder<R extends ApiMessage>(Responder<R> responder,
        UnaryOperator<R> completion) implements ForwardingResponder<R> {
    @Override
    public void respond(R response) {
        responder.respond(completion.apply(response));
    }
}
