package io.tidemark.broker.access;

import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ClientAccess;
import io.tidemark.common.access.AccessRight;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiMessage;

/** The rule of a key that needs one right to the whole cluster. */
public record ClusterRight<Q extends ApiMessage, R extends ApiMessage>(
        AclOperation operation) implements AccessRule<Q, R> {
    @Override
    public AccessDecision<Q, R> admit(ApiRequest<Q> request, ClientAccess access) {
        return access.mayOnCluster(operation) ? new AccessDecision.Granted<>()
                : RequiredRights.refusal(request, access, AccessRight.onCluster(operation));
    }
}
