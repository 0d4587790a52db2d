package io.tidemark.broker.operation;

import io.tidemark.common.status.NodeStatusRequest;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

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
    /** Returns an operation without arguments. */
    public static NodeOperation<Boolean> ofFlag(Predicate<NodeStatusRequest> flag,
            OperationRule<Boolean> accessRule, OperationAudit<Boolean> auditRule,
            Consumer<OperationCall<Boolean>> handler) {
        return new NodeOperation<>(flag, flag::test, accessRule, auditRule, handler);
    }
}
