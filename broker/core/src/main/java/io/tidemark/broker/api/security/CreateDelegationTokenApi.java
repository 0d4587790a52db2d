package io.tidemark.broker.api.security;

import io.tidemark.broker.access.ForwardedChange;
import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.AuditRule;
import io.tidemark.broker.api.CompletingResponder;
import io.tidemark.broker.api.RequestHandler;
import io.tidemark.broker.net.Responder;
import io.tidemark.common.access.AccessSettings;
import java.util.Optional;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData;
import org.apache.kafka.common.message.CreateDelegationTokenResponseData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * CreateDelegationToken (key 38), all versions: the active controller creates the token. Clients that are not
 * authenticated, or by a token, get DELEGATION_TOKEN_REQUEST_NOT_ALLOWED.
 */
public final class CreateDelegationTokenApi
        implements
            ApiHandler<CreateDelegationTokenRequestData, ApiMessage> {
    /** Earlier responses have no fields for the principal that requested the token. */
    private static final short FIRST_WITH_REQUESTER = 3;

    private final RequestHandler<CreateDelegationTokenRequestData, ApiMessage> controllers;

    /** @param controllers forwards a request to the active controller */
    public CreateDelegationTokenApi(
            RequestHandler<CreateDelegationTokenRequestData, ApiMessage> controllers) {
        this.controllers = controllers;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.CREATE_DELEGATION_TOKEN;
    }

    /** A token of another owner needs CreateTokens on that user. */
    @Override
    public AccessRule<CreateDelegationTokenRequestData, CreateDelegationTokenResponseData> accessRule() {
        return (request, access) -> {
            CreateDelegationTokenRequestData body = request.body();
            if (body.ownerPrincipalName() == null || body.ownerPrincipalName().isEmpty())
                return new AccessDecision.Granted<>();
            KafkaPrincipal owner = new KafkaPrincipal(String.valueOf(body.ownerPrincipalType()),
                    body.ownerPrincipalName());
            if (owner.equals(AccessSettings.plain(access.principal()))
                    || access.may(AclOperation.CREATE_TOKENS, ResourceType.USER, owner.toString()))
                return new AccessDecision.Granted<>();
            return new AccessDecision.Refused<>(new CreateDelegationTokenResponseData()
                    .setErrorCode(Errors.DELEGATION_TOKEN_AUTHORIZATION_FAILED.code())
                    .setIssueTimestampMs(-1).setExpiryTimestampMs(-1)
                    .setMaxTimestampMs(-1)
                    .setPrincipalType(owner.getPrincipalType()).setPrincipalName(owner.getName())
                    // Only versions with these fields can name another owner.
                    .setTokenRequesterPrincipalType(access.principal().getPrincipalType())
                    .setTokenRequesterPrincipalName(access.principal().getName()));
        };
    }

    @Override
    public Optional<AuditRule<CreateDelegationTokenRequestData>> auditRule() {
        return Optional.of(new ForwardedChange<>());
    }

    @Override
    public void handle(ApiRequest<CreateDelegationTokenRequestData> request,
            Responder<ApiMessage> responder) {
        Responder<ApiMessage> toClient = new CompletingResponder<>(responder,
                response -> inVersion(request.version(), response));
        if (DelegationTokenClients.mayRequest(request.principal()))
            controllers.handle(withRequester(request), toClient);
        else
            toClient.respond(new CreateDelegationTokenResponseData()
                    .setErrorCode(Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED.code())
                    .setIssueTimestampMs(-1).setExpiryTimestampMs(-1)
                    .setMaxTimestampMs(-1)
                    .setPrincipalType(request.principal().getPrincipalType())
                    .setPrincipalName(request.principal().getName())
                    .setTokenRequesterPrincipalType(request.principal().getPrincipalType())
                    .setTokenRequesterPrincipalName(request.principal().getName()));
    }

    /** Returns the request in the version that the controller's response needs. */
    private static ApiRequest<CreateDelegationTokenRequestData> withRequester(
            ApiRequest<CreateDelegationTokenRequestData> request) {
        RequestHeaderData header = request.header().duplicate()
                .setRequestApiVersion((short) Math.max(request.version(), FIRST_WITH_REQUESTER));
        return new ApiRequest<>(request.connection(), header, request.body());
    }

    /** Leaves out the fields that the client's version does not have. */
    private static ApiMessage inVersion(short version, ApiMessage response) {
        return version >= FIRST_WITH_REQUESTER ? response
                : ((CreateDelegationTokenResponseData) response).setTokenRequesterPrincipalType("")
                        .setTokenRequesterPrincipalName("");
    }
}
