package io.tidemark.broker.operation;

import io.tidemark.broker.net.ClientConnection;
import io.tidemark.broker.net.Responder;
import io.tidemark.common.status.NodeStatusResponse;
import io.tidemark.common.wire.NodeStatusBody;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One call of an operation. The handler fills its own fields of the result, and then calls either {@link #complete} or
 * {@link #closeConnection}, once.
 *
 * @param <Q> the arguments
 * @param done gets the result, or nothing if the connection is to be closed
 */
public record OperationCall<Q>(ClientConnection connection, Q arguments, NodeStatusResponse.Builder result,
        Consumer<Optional<NodeStatusResponse>> done) implements Responder<NodeStatusBody> {
    public void complete() {
        done.accept(Optional.of(result.build()));
    }

    @Override
    public void respond(NodeStatusBody body) {
        done.accept(Optional.of(body.response()));
    }

    @Override
    public void respondNothing() {
        closeConnection();
    }

    @Override
    public void closeConnection() {
        done.accept(Optional.empty());
    }
}
