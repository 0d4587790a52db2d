package io.tidemark.broker.access;

import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ClientAccess;
import io.tidemark.broker.api.ErrorResponses;
import io.tidemark.common.access.AccessRight;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * The rule of a key whose requests need some rights as a whole. If the client lacks one, the request is refused with
 * the error of the first such right.
 *
 * @param needed returns the rights that a request needs
 * @param rest decides about a request for which the client has them
 */
public record RequiredRights<Q extends ApiMessage, R extends ApiMessage>(
        Function<Q, List<AccessRight>> needed, AccessRule<Q, R> rest) implements AccessRule<Q, R> {

    /** Creates the rule of a key that needs nothing else. */
    public static <Q extends ApiMessage, R extends ApiMessage> AccessRule<Q, R> only(
            Function<Q, List<AccessRight>> needed) {
        return new RequiredRights<>(needed, AccessRule.unrestricted());
    }

    /** Creates the rule of a key that needs one right. */
    public static <Q extends ApiMessage, R extends ApiMessage> AccessRule<Q, R> one(
            Function<Q, AccessRight> needed) {
        return only(request -> List.of(needed.apply(request)));
    }

    @Override
    public AccessDecision<Q, R> admit(ApiRequest<Q> request, ClientAccess access) {
        for (AccessRight each : needed.apply(request.body())) {
            if (!access.has(each))
                return refusal(request, access, each);
        }
        return rest.admit(request, access);
    }

    /** Refuses a request because the client lacks a right. */
    @SuppressWarnings("unchecked") // A key has one type of response.
    public static <Q extends ApiMessage, R extends ApiMessage> AccessDecision<Q, R> refusal(
            ApiRequest<Q> request,
            ClientAccess access, AccessRight missing) {
        ApiKeys key = ApiKeys.forId(request.header().requestApiKey());
        return new AccessDecision.Refused<>((R) ErrorResponses.of(key, request.version(), request.body(),
                missing.error(), missing.missingFor(access.principal())));
    }
}
