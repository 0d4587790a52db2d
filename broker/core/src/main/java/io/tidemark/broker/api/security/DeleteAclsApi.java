package io.tidemark.broker.api.security;

import io.tidemark.broker.access.ClusterRight;
import io.tidemark.broker.access.ForwardedChange;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.AuditRule;
import io.tidemark.broker.api.ErrorResponses;
import io.tidemark.broker.api.RequestHandler;
import io.tidemark.broker.net.Responder;
import java.util.Optional;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * DeleteAcls (key 31), all versions: removes the ACLs that match filters (KIP-140), which the active controller decides
 * about. Without an authorizer SECURITY_DISABLED, as in Kafka.
 */
public final class DeleteAclsApi implements ApiHandler<DeleteAclsRequestData, ApiMessage> {
    private final boolean hasAuthorizer;
    private final RequestHandler<DeleteAclsRequestData, ApiMessage> controllers;

    /** @param controllers forwards a request to the active controller */
    public DeleteAclsApi(boolean hasAuthorizer,
            RequestHandler<DeleteAclsRequestData, ApiMessage> controllers) {
        this.hasAuthorizer = hasAuthorizer;
        this.controllers = controllers;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.DELETE_ACLS;
    }

    @Override
    public AccessRule<DeleteAclsRequestData, ApiMessage> accessRule() {
        return new ClusterRight<>(AclOperation.ALTER);
    }

    @Override
    public Optional<AuditRule<DeleteAclsRequestData>> auditRule() {
        return Optional.of(new ForwardedChange<>());
    }

    @Override
    public void handle(ApiRequest<DeleteAclsRequestData> request, Responder<ApiMessage> responder) {
        if (hasAuthorizer)
            controllers.handle(request, responder);
        else
            responder.respond(refusal(request.body()));
    }

    static DeleteAclsResponseData refusal(DeleteAclsRequestData request) {
        return (DeleteAclsResponseData) ErrorResponses.of(ApiKeys.DELETE_ACLS,
                ApiKeys.DELETE_ACLS.latestVersion(), request, Errors.SECURITY_DISABLED,
                DescribeAclsApi.NO_AUTHORIZER);
    }
}
