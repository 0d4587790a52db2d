package io.tidemark.broker.api.security;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.net.Responder;
import java.util.function.Supplier;
import org.apache.kafka.common.message.ExpireDelegationTokenRequestData;
import org.apache.kafka.common.message.ExpireDelegationTokenResponseData;
import org.apache.kafka.common.message.RenewDelegationTokenRequestData;
import org.apache.kafka.common.message.RenewDelegationTokenResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * RenewDelegationToken (key 39) and ExpireDelegationToken (40), all versions: the active controller decides about them.
 * Clients that are not authenticated, or by a token, get DELEGATION_TOKEN_REQUEST_NOT_ALLOWED.
 *
 * @param <Q> the request
 */
public final class DelegationTokenChangeApi<Q extends ApiMessage> implements ApiHandler<Q, ApiMessage> {
    private final ApiHandler<Q, ApiMessage> controllers;
    private final Supplier<ApiMessage> refusal;

    private DelegationTokenChangeApi(ApiHandler<Q, ApiMessage> controllers,
            Supplier<ApiMessage> refusal) {
        this.controllers = controllers;
        this.refusal = refusal;
    }

    /**
     * Creates the handler of RenewDelegationToken.
     *
     * @param controllers forwards a request to the active controller
     */
    public static ApiHandler<?, ?> renew(
            ApiHandler<RenewDelegationTokenRequestData, ApiMessage> controllers) {
        return new DelegationTokenChangeApi<>(controllers, () -> new RenewDelegationTokenResponseData()
                .setErrorCode(Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED.code()).setExpiryTimestampMs(-1));
    }

    /**
     * Creates the handler of ExpireDelegationToken.
     *
     * @param controllers forwards a request to the active controller
     */
    public static ApiHandler<?, ?> expire(
            ApiHandler<ExpireDelegationTokenRequestData, ApiMessage> controllers) {
        return new DelegationTokenChangeApi<>(controllers, () -> new ExpireDelegationTokenResponseData()
                .setErrorCode(Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED.code()).setExpiryTimestampMs(-1));
    }

    @Override
    public ApiKeys key() {
        return controllers.key();
    }

    @Override
    public void handle(ApiRequest<Q> request, Responder<ApiMessage> responder) {
        if (DelegationTokenClients.mayRequest(request.principal()))
            controllers.handle(request, responder);
        else
            responder.respond(refusal.get());
    }
}
