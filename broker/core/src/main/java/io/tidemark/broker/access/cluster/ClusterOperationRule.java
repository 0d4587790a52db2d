package io.tidemark.broker.access.cluster;

import io.tidemark.broker.access.AccessDecision;
import io.tidemark.broker.access.AccessRule;
import io.tidemark.broker.access.ClientAccess;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ErrorResponses;
import io.tidemark.common.access.AccessRight;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** The rule of a key that needs one right to the whole cluster. */
record ClusterOperationRule(ApiKeys key,
        AclOperation operation) implements AccessRule<ApiMessage, ApiMessage> {
    @Override
    public AccessDecision<ApiMessage, ApiMessage> admit(ApiRequest<ApiMessage> request, ClientAccess access) {
        if (access.mayOnCluster(operation))
            return new AccessDecision.Granted<>();
        AccessRight missing = AccessRight.onCluster(operation);
        return new AccessDecision.Refused<>(ErrorResponses.of(key, request.version(), request.body(),
                missing.error(), missing.missingFor(access.principal())));
    }
}
