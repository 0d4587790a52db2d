package io.tidemark.broker.operation;

import com.google.protobuf.Message;
import io.tidemark.broker.net.ClientConnection;
import io.tidemark.broker.net.Responder;
import io.tidemark.common.audit.AuditActor;
import io.tidemark.common.wire.NodeStatusBody;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One call of an operation. The handler calls either {@link #complete} or {@link #closeConnection}, once.
 *
 * @param <Q> the arguments
 * @param done gets the parts of the result, or nothing if the connection is to be closed
 */
public record OperationCall<Q>(ClientConnection connection, Q arguments,
        Consumer<Optional<List<Message>>> done) implements Responder<NodeStatusBody> {
    /** Returns the client, for the audit trail. */
    public AuditActor actor() {
        return AuditActor.of(connection.principal(), connection.remoteAddress());
    }

    public void complete(Message.Builder part) {
        done.accept(Optional.of(List.of(part.build())));
    }

    @Override
    public void respond(NodeStatusBody body) {
        done.accept(Optional.of(body.parts()));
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
