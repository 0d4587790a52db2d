package io.tidemark.broker.api.cluster;

import io.tidemark.broker.access.NamedResourcesRule.Answered;
import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ClientAccess;
import io.tidemark.common.access.AccessRight;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/**
 * The rule of a key whose requests list resources of several types, or whose response has a text for each error. The
 * permitted resources are handled; the others follow in the response, with their errors.
 *
 * @param <Q> the request
 * @param <R> the response
 * @param <I> what the request says about one resource
 * @param <E> what the response says about one resource
 */
record ResourceListRule<Q extends ApiMessage, R extends ApiMessage, I, E>(RequestList<Q, I> request,
        Answered<R, E> answered, Refusal<I, E> refusal) implements AccessRule<Q, R> {
    /**
     * The list in a request.
     *
     * @param resources returns the list, from which entries can be removed
     * @param needed returns the right that an entry needs; null if it is invalid, which the handler says
     */
    record RequestList<Q, I>(Function<Q, Collection<I>> resources,
            Function<I, @Nullable AccessRight> needed) {}

    /** Builds the result of a resource that the client may not use. */
    interface Refusal<I, E> {
        E of(I resource, short error, String message);
    }

    @Override
    public AccessDecision<Q, R> admit(ApiRequest<Q> wanted, ClientAccess access) {
        Collection<I> all = request.resources().apply(wanted.body());
        List<E> refused = refused(all, access);
        if (refused.isEmpty())
            return new AccessDecision.Granted<>();
        if (refused.size() == all.size())
            return new AccessDecision.Refused<>(answered.with(answered.empty().get(), refused));
        @SuppressWarnings("unchecked") // A message duplicates itself.
        Q permitted = (Q) wanted.body().duplicate();
        request.resources().apply(permitted).removeIf(each -> missing(each, access.quietly()) != null);
        return new AccessDecision.Restricted<>(permitted, handled -> answered.with(handled, refused));
    }

    private List<E> refused(Collection<I> all, ClientAccess access) {
        KafkaPrincipal principal = access.principal();
        List<E> refused = List.of();
        for (I each : all) {
            AccessRight missing = missing(each, access);
            if (missing == null)
                continue;
            if (refused.isEmpty())
                refused = new ArrayList<>();
            refused.add(refusal.of(each, missing.error().code(), missing.missingFor(principal)));
        }
        return refused;
    }

    private @Nullable AccessRight missing(I resource, ClientAccess access) {
        AccessRight right = request.needed().apply(resource);
        return right == null || access.may(right.operation(), right.type(), right.name()) ? null : right;
    }
}
