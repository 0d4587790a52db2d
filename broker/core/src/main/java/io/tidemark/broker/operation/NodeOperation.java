package io.tidemark.broker.operation;

import com.google.protobuf.Message;
import io.tidemark.broker.net.ClientConnection;
import io.tidemark.common.status.CallPart;
import io.tidemark.common.status.NodeCall;
import io.tidemark.common.status.NodeStatusRequest;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.common.acl.AclOperation;

/**
 * An operation of NodeStatus, with all that the broker needs to know about it. Its rules and its handler get only its
 * own arguments.
 *
 * @param <Q> the arguments
 * @param isRequested whether a request asks for this operation; it may ask for others as well
 * @param handler must not block
 */
public record NodeOperation<Q>(Predicate<NodeStatusRequest> isRequested,
        Function<NodeStatusRequest, Q> arguments, OperationRule<Q> accessRule, OperationAudit<Q> auditRule,
        Consumer<OperationCall<Q>> handler) {
    /**
     * Returns the operation that serves a call.
     *
     * @param access its filter of results gets the call's own type
     * @param handler must not block. If it fails, the connection is closed
     */
    @SuppressWarnings("FutureReturnValueIgnored") // The last stage handles any failure.
    public static <Q extends Message, R extends Message> NodeOperation<Q> of(NodeCall<Q, R> call,
            OperationRule<Q> access, OperationAudit<Q> audit,
            BiFunction<ClientConnection, Q, CompletionStage<R>> handler) {
        OperationRule<Q> rule = new OperationRule<>(access.requiredRights(), access.permitted(),
                (visible, part) -> {
                    R result = call.resultIn((CallPart) part).orElseThrow();
                    return NodeCall.response(access.visible().apply(visible, result));
                });
        return new NodeOperation<>(request -> call.argumentsIn(request).isPresent(),
                request -> call.argumentsIn(request).orElseThrow(), rule, audit,
                running -> handler.apply(running.connection(), running.arguments())
                        .whenComplete((result, failure) -> {
                            if (failure == null)
                                running.complete(NodeCall.response(result).toBuilder());
                            else
                                running.closeConnection();
                        }));
    }

    /** Returns an operation without arguments. It needs Describe on the cluster, and is not audited. */
    public static NodeOperation<Boolean> ofFlag(Predicate<NodeStatusRequest> flag,
            Consumer<OperationCall<Boolean>> handler) {
        return new NodeOperation<>(flag, flag::test, OperationRule.onCluster(AclOperation.DESCRIBE),
                OperationAudit.none(), handler);
    }

    /** Returns such an operation that adds to the status of the cluster. */
    public static NodeOperation<Boolean> ofCluster(Consumer<OperationCall<Boolean>> handler) {
        return ofFlag(NodeStatusRequest::getIncludeCluster, handler);
    }

    /** Returns such an operation with the request's topics as its arguments. */
    public static NodeOperation<List<String>> ofTopics(Predicate<NodeStatusRequest> isRequested,
            Consumer<OperationCall<List<String>>> handler) {
        return new NodeOperation<>(isRequested, NodeStatusRequest::getTopicsList,
                OperationRule.ofTopics(AclOperation.DESCRIBE), OperationAudit.none(), handler);
    }
}
