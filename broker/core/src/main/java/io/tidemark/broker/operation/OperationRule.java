package io.tidemark.broker.operation;

import io.tidemark.broker.api.ClientAccess;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.status.NodeStatusResponse;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;

/**
 * Decides who may call an operation, and what they see of its result. Only a node with an authorizer applies it.
 *
 * @param <Q> the arguments
 */
@FunctionalInterface
public interface OperationRule<Q> {
    /**
     * Returns the rights that a client needs. A refusal names the first one that it lacks.
     *
     * @param client logs no missing rights, here and in the other methods
     */
    List<AccessRight> requiredRights(Q arguments, ClientAccess client);

    /** Returns the arguments for the handler, without those that the client may not use. */
    default Q permitted(Q arguments, ClientAccess client) {
        return arguments;
    }

    /** Returns what the client may see of the result; by default all but the topics that it may not describe. */
    default NodeStatusResponse visible(NodeStatusResponse result, VisibleStatus visible) {
        return visible.of(result);
    }

    /** Returns the rule of an operation that needs these rights on the cluster. */
    static <Q> OperationRule<Q> onCluster(AclOperation... operations) {
        List<AccessRight> rights = Stream.of(operations).map(AccessRight::onCluster).toList();
        return (_, _) -> rights;
    }
}
