package io.tidemark.broker.api.security;

import io.tidemark.broker.access.ClusterRight;
import io.tidemark.broker.access.ForwardedChange;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ComposedApi;
import io.tidemark.broker.api.ErrorResponses;
import io.tidemark.broker.api.RequestHandler;
import io.tidemark.common.access.ApiOperations;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.message.ExpireDelegationTokenResponseData;
import org.apache.kafka.common.message.RenewDelegationTokenResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** The changes of ACLs and tokens, all versions: the active controller decides, unless the broker refuses them. */
public final class SecurityChangeApis {
    private SecurityChangeApis() {}

    /**
     * CreateAcls (key 30) or DeleteAcls (31), KIP-140. Without an authorizer SECURITY_DISABLED, as in Kafka: rules that
     * are not enforced are not accepted.
     */
    public static ApiHandler<?, ?> changeAcls(ApiKeys key, boolean hasAuthorizer,
            RequestHandler<ApiMessage, ApiMessage> controllers) {
        return new ComposedApi<ApiMessage, ApiMessage>(key, new ClusterRight<>(ApiOperations.of(key)),
                Optional.of(new ForwardedChange<>()),
                hasAuthorizer ? controllers
                        : (request, responder) -> responder.respond(withoutAuthorizer(key, request.body())));
    }

    static ApiMessage withoutAuthorizer(ApiKeys key, ApiMessage request) {
        return ErrorResponses.of(key, key.latestVersion(), request, Errors.SECURITY_DISABLED,
                DescribeAclsApi.NO_AUTHORIZER);
    }

    /** RenewDelegationToken (key 39). */
    public static ApiHandler<?, ?> renewToken(RequestHandler<ApiMessage, ApiMessage> controllers) {
        return changeToken(ApiKeys.RENEW_DELEGATION_TOKEN, controllers,
                error -> new RenewDelegationTokenResponseData().setErrorCode(error.code())
                        .setExpiryTimestampMs(-1));
    }

    /** ExpireDelegationToken (key 40). */
    public static ApiHandler<?, ?> expireToken(RequestHandler<ApiMessage, ApiMessage> controllers) {
        return changeToken(ApiKeys.EXPIRE_DELEGATION_TOKEN, controllers,
                error -> new ExpireDelegationTokenResponseData().setErrorCode(error.code())
                        .setExpiryTimestampMs(-1));
    }

    /**
     * Refuses clients that are not authenticated, or by a token. The active controller checks who renews or expires a
     * token, since the request has only its HMAC.
     */
    private static ApiHandler<?, ?> changeToken(ApiKeys key,
            RequestHandler<ApiMessage, ApiMessage> controllers,
            Function<Errors, ApiMessage> refusal) {
        return new ComposedApi<ApiMessage, ApiMessage>(key, AccessRule.unrestricted(),
                Optional.of(new ForwardedChange<>()), (request, responder) -> {
                    if (DelegationTokenClients.mayRequest(request.principal()))
                        controllers.handle(request, responder);
                    else
                        responder.respond(refusal.apply(Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED));
                });
    }
}
