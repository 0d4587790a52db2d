package io.tidemark.broker.access;

import io.tidemark.broker.net.Responder;
import io.tidemark.broker.net.SegmentRegion;
import io.tidemark.common.access.AuthorizerPlugin;
import io.tidemark.common.port.Shard;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.RequestContext;

/**
 * Completes a response on a thread of the authorizer. If that fails, the connection is closed: a list without the
 * resources that could not be checked would pass for complete.
 */
record PluginResponder<R extends ApiMessage>(AuthorizerPlugin plugin, Shard shard, RequestContext request,
        Responder<R> responder, UnaryOperator<R> completion) implements Responder<R> {
    @Override
    public void respond(R response) {
        Runnable withhold = () -> {
            SegmentRegion.releaseAll(response);
            responder.closeConnection();
        };
        shard.dispatch(() -> plugin.evaluate(shard, request, () -> completion.apply(response),
                completed -> completed.ifPresentOrElse(responder::respond, withhold)), withhold);
    }

    @Override
    public void respondNothing() {
        responder.respondNothing();
    }

    @Override
    public void releaseFrame() {
        responder.releaseFrame();
    }

    @Override
    public void closeConnection() {
        responder.closeConnection();
    }
}
