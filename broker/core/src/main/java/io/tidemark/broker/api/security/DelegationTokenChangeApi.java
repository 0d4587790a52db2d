package io.tidemark.broker.api.security;

import io.tidemark.broker.access.ForwardedChange;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.AuditRule;
import io.tidemark.broker.api.RequestHandler;
import io.tidemark.broker.net.Responder;
import java.util.Optional;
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
    private final ApiKeys key;
    private final RequestHandler<Q, ApiMessage> controllers;
    private final Supplier<ApiMessage> refusal;

    private DelegationTokenChangeApi(ApiKeys key, RequestHandler<Q, ApiMessage> controllers,
            Supplier<ApiMessage> refusal) {
        this.key = key;
        this.controllers = controllers;
        this.refusal = refusal;
    }

    /** Creates the handler of RenewDelegationToken. */
    public static ApiHandler<?, ?> renew(
            RequestHandler<RenewDelegationTokenRequestData, ApiMessage> controllers) {
        return new DelegationTokenChangeApi<>(ApiKeys.RENEW_DELEGATION_TOKEN, controllers,
                () -> new RenewDelegationTokenResponseData()
                        .setErrorCode(Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED.code())
                        .setExpiryTimestampMs(-1));
    }

    /** Creates the handler of ExpireDelegationToken. */
    public static ApiHandler<?, ?> expire(
            RequestHandler<ExpireDelegationTokenRequestData, ApiMessage> controllers) {
        return new DelegationTokenChangeApi<>(ApiKeys.EXPIRE_DELEGATION_TOKEN, controllers,
                () -> new ExpireDelegationTokenResponseData()
                        .setErrorCode(Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED.code())
                        .setExpiryTimestampMs(-1));
    }

    @Override
    public ApiKeys key() {
        return key;
    }

    /** The active controller checks who renews or expires a token, since the request has only its HMAC. */
    @Override
    public AccessRule<Q, ApiMessage> accessRule() {
        return AccessRule.unrestricted();
    }

    @Override
    public Optional<AuditRule<Q>> auditRule() {
        return Optional.of(new ForwardedChange<>());
    }

    @Override
    public void handle(ApiRequest<Q> request, Responder<ApiMessage> responder) {
        if (DelegationTokenClients.mayRequest(request.principal()))
            controllers.handle(request, responder);
        else
            responder.respond(refusal.get());
    }
}
