package io.tidemark.broker.operation;

import com.google.protobuf.Message;
import io.tidemark.broker.api.FanOut;
import io.tidemark.broker.api.NodeStatusHandler;
import io.tidemark.broker.net.ClientConnection;
import io.tidemark.broker.net.Responder;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.NodeStatusResponse;
import io.tidemark.common.status.StatusParts;
import io.tidemark.common.wire.NodeStatusBody;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Routes NodeStatus to the operations that it asks for, and joins their results. As a handler it permits everything.
 * Safe on any thread.
 *
 * @param ownStatus describes the node, with which each response begins
 */
public record NodeOperations(Supplier<NodeStatusResponse> ownStatus, List<NodeOperation<?>> all)
        implements
            NodeStatusHandler {
    /** An operation, with its arguments from a request. */
    public record Requested<Q>(NodeOperation<Q> operation, Q arguments) {
        static <Q> Requested<Q> of(NodeOperation<Q> operation, NodeStatusRequest request) {
            return new Requested<>(operation, operation.arguments().apply(request));
        }

        void run(ClientConnection connection, Consumer<Optional<List<Message>>> done) {
            operation.handler().accept(new OperationCall<>(connection, arguments, done));
        }
    }

    @Override
    public void handle(ClientConnection connection, NodeStatusRequest request,
            Responder<ApiMessage> responder) {
        NodeStatusResponse own = ownStatus.get();
        run(connection, requestedBy(request), responder, results -> responder.respond(join(own, results)));
    }

    public List<Requested<?>> requestedBy(NodeStatusRequest request) {
        return all.stream().filter(each -> each.isRequested().test(request))
                .<Requested<?>>map(each -> Requested.of(each, request)).toList();
    }

    /**
     * Starts all operations, on the shard of the connection. If one fails, the connection is closed.
     *
     * @param done otherwise gets their results in the same order, on any thread
     */
    public static void run(ClientConnection connection, List<Requested<?>> requested, Responder<?> responder,
            Consumer<List<List<Message>>> done) {
        FanOut.<Requested<?>, Optional<List<Message>>>run(requested,
                (each, result) -> each.run(connection, result), results -> {
                    if (results.stream().allMatch(Optional::isPresent))
                        done.accept(results.stream().map(Optional::orElseThrow).toList());
                    else
                        responder.closeConnection();
                });
    }

    public static ApiMessage join(NodeStatusResponse own, List<List<Message>> results) {
        StatusParts response = StatusParts.EMPTY.with(own);
        for (Message part : results.stream().flatMap(List::stream).toList())
            response = response.with(part);
        return new NodeStatusBody(response.all());
    }
}
