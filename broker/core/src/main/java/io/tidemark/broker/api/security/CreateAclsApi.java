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
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * CreateAcls (key 30), all versions: adds ACLs (KIP-140), which the active controller decides about. Without an
 * authorizer SECURITY_DISABLED, as in Kafka: rules that are not enforced are not accepted.
 */
public final class CreateAclsApi implements ApiHandler<CreateAclsRequestData, ApiMessage> {
    private final boolean hasAuthorizer;
    private final RequestHandler<CreateAclsRequestData, ApiMessage> controllers;

    /** @param controllers forwards a request to the active controller */
    public CreateAclsApi(boolean hasAuthorizer,
            RequestHandler<CreateAclsRequestData, ApiMessage> controllers) {
        this.hasAuthorizer = hasAuthorizer;
        this.controllers = controllers;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.CREATE_ACLS;
    }

    @Override
    public AccessRule<CreateAclsRequestData, ApiMessage> accessRule() {
        return new ClusterRight<>(AclOperation.ALTER);
    }

    @Override
    public Optional<AuditRule<CreateAclsRequestData>> auditRule() {
        return Optional.of(new ForwardedChange<>());
    }

    @Override
    public void handle(ApiRequest<CreateAclsRequestData> request, Responder<ApiMessage> responder) {
        if (hasAuthorizer)
            controllers.handle(request, responder);
        else
            responder.respond(refusal(request.body()));
    }

    static CreateAclsResponseData refusal(CreateAclsRequestData request) {
        return (CreateAclsResponseData) ErrorResponses.of(ApiKeys.CREATE_ACLS,
                ApiKeys.CREATE_ACLS.latestVersion(), request, Errors.SECURITY_DISABLED,
                DescribeAclsApi.NO_AUTHORIZER);
    }
}
