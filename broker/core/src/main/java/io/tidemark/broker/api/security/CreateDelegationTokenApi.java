package io.tidemark.broker.api.security;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.CompletingResponder;
import io.tidemark.broker.net.Responder;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData;
import org.apache.kafka.common.message.CreateDelegationTokenResponseData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * CreateDelegationToken (key 38), all versions: the active controller creates the token. Clients that are not
 * authenticated, or by a token, get DELEGATION_TOKEN_REQUEST_NOT_ALLOWED.
 */
public final class CreateDelegationTokenApi
        implements
            ApiHandler<CreateDelegationTokenRequestData, ApiMessage> {
    /** Earlier responses have no fields for the principal that requested the token. */
    private static final short FIRST_WITH_REQUESTER = 3;

    private final ApiHandler<CreateDelegationTokenRequestData, ApiMessage> controllers;

    /** @param controllers forwards a request to the active controller */
    public CreateDelegationTokenApi(ApiHandler<CreateDelegationTokenRequestData, ApiMessage> controllers) {
        this.controllers = controllers;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.CREATE_DELEGATION_TOKEN;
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
