package io.tidemark.broker.access;

import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ClientAccess;
import io.tidemark.common.access.AccessRight;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * The rule of a key whose requests list resources of one type, each of which needs the same right. The permitted ones
 * are handled; the others follow in the response, with their errors.
 *
 * @param <Q> the request
 * @param <R> the response
 * @param <T> what the request says about one resource
 * @param <U> what the response says about one resource
 */
public record NamedResourcesRule<Q extends ApiMessage, R extends ApiMessage, T, U>(AclOperation operation,
        ResourceType type, Requested<Q, T> requested, Answered<R, U> answered,
        Refusal<T, U> refusal) implements AccessRule<Q, R> {
    /**
     * The resources in a request.
     *
     * @param all returns them, from a collection whose elements can be removed
     * @param name returns the name of one; null if it is a topic whose id is not known
     */
    public record Requested<Q, T>(Function<Q, Collection<T>> all, Function<T, @Nullable String> name) {}

    /**
     * The resources in a response.
     *
     * @param empty creates a response without any
     * @param add adds some to a response
     */
    public record Answered<R, U>(Supplier<R> empty, BiConsumer<R, List<U>> add) {
        /** Returns the response with some more. */
        public R with(R response, List<U> more) {
            add.accept(response, more);
            return response;
        }

        /** Describes a response that has a modifiable collection. */
        public static <R, U> Answered<R, U> collection(Supplier<R> empty, Function<R, Collection<U>> all) {
            return new Answered<>(empty, (response, more) -> all.apply(response).addAll(more));
        }

        /** Describes a response that has a list, which may be immutable. */
        public static <R, U> Answered<R, U> list(Supplier<R> empty, Function<R, List<U>> all,
                BiConsumer<R, List<U>> setAll) {
            return new Answered<>(empty, (response, more) -> {
                List<U> joined = new ArrayList<>(all.apply(response));
                joined.addAll(more);
                setAll.accept(response, joined);
            });
        }
    }

    /** Builds the response about a resource that is refused. */
    public interface Refusal<T, U> {
        U of(T resource, Errors error);
    }

    /** Creates the rule of a key whose requests list topics. */
    public static <Q extends ApiMessage, R extends ApiMessage, T, U> NamedResourcesRule<Q, R, T, U> topics(
            AclOperation operation, Requested<Q, T> requested, Answered<R, U> answered,
            Refusal<T, U> refusal) {
        return new NamedResourcesRule<>(operation, ResourceType.TOPIC, requested, answered, refusal);
    }

    /**
     * Returns the rule for a handler that checks something else before the resources, such as a group: it gets the request
     * without those that are refused, even if none is left. They follow in the response unless that has an error.
     *
     * @param error returns the error code of a whole response
     */
    public AccessRule<Q, R> afterOthers(ToIntFunction<R> error) {
        return (request, access) -> switch (admit(request, access)) {
            case AccessDecision.Refused<Q, R>(R refused) -> new AccessDecision.Restricted<>(
                    withoutAny(request.body()),
                    response -> error.applyAsInt(response) == 0 ? refused : response);
            case AccessDecision.Restricted<Q, R>(Q permitted, UnaryOperator<R> completion) ->
                new AccessDecision.Restricted<>(permitted,
                        response -> error.applyAsInt(response) == 0 ? completion.apply(response)
                                : response);
            case AccessDecision<Q, R> other -> other;
        };
    }

    private Q withoutAny(Q body) {
        @SuppressWarnings("unchecked") // A message duplicates itself.
        Q empty = (Q) body.duplicate();
        requested.all().apply(empty).removeIf(_ -> true);
        return empty;
    }

    @Override
    public AccessDecision<Q, R> admit(ApiRequest<Q> request, ClientAccess access) {
        Collection<T> resources = requested.all().apply(request.body());
        ClientAccess quietly = access.quietly();
        for (T each : resources) {
            if (check(each, quietly) != Errors.NONE)
                return restricted(request.body(), resources, access);
        }
        return new AccessDecision.Granted<>();
    }

    private AccessDecision<Q, R> restricted(Q body, Collection<T> resources, ClientAccess access) {
        // Checked once for both the request and the response, since a topic's id may become known meanwhile.
        List<Errors> errors = new ArrayList<>();
        List<U> refused = new ArrayList<>();
        for (T each : resources) {
            Errors error = check(each, access);
            errors.add(error);
            if (error != Errors.NONE)
                refused.add(refusal.of(each, error));
        }
        if (refused.size() == resources.size())
            return new AccessDecision.Refused<>(answered.with(answered.empty().get(), refused));
        @SuppressWarnings("unchecked") // A message duplicates itself.
        Q permitted = (Q) body.duplicate();
        Iterator<Errors> error = errors.iterator();
        requested.all().apply(permitted).removeIf(_ -> error.next() != Errors.NONE);
        return new AccessDecision.Restricted<>(permitted, response -> answered.with(response, refused));
    }

    private Errors check(T resource, ClientAccess access) {
        String name = requested.name().apply(resource);
        if (name == null)
            return Errors.UNKNOWN_TOPIC_ID;
        AccessRight needed = new AccessRight(operation, type, name);
        return access.has(needed) ? Errors.NONE : needed.error();
    }
}
