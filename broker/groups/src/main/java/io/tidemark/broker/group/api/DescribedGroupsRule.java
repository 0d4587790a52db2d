package io.tidemark.broker.group.api;

import io.tidemark.broker.access.NamedResourcesRule;
import io.tidemark.broker.access.NamedResourcesRule.Answered;
import io.tidemark.broker.access.NamedResourcesRule.Requested;
import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.AuthorizedOperations;
import io.tidemark.broker.api.ClientAccess;
import io.tidemark.common.access.ApiOperations;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;

/**
 * The rule of a key that describes groups with their topics: needs Describe on the groups, and on all those topics. Tells
 * what else the client may do with the groups, if it asks (KIP-430).
 *
 * @param <Q> the request
 * @param <R> the response
 * @param <G> what the response says about one group
 */
record DescribedGroupsRule<Q extends ApiMessage, R extends ApiMessage, G>(Request<Q> request,
        Response<R, G> response, Group<G> group) implements AccessRule<Q, R> {
    /** The fields of the request. */
    record Request<Q>(Function<Q, List<String>> groupIds, Predicate<Q> wantsOperations) {}

    /** The fields of the response. */
    record Response<R, G>(Supplier<R> empty, Function<R, List<G>> groups, BiConsumer<R, List<G>> setGroups) {}

    /**
     * The fields of a group.
     *
     * @param refused creates the description of a group that the client may not know, from its id
     * @param setMessage says why
     */
    record Group<G>(Function<G, String> id, ToIntFunction<G> error, Function<G, Stream<String>> topics,
            NamedResourcesRule.Refusal<String, G> refused, BiConsumer<G, String> setMessage,
            ObjIntConsumer<G> setOperations) {}

    @Override
    public AccessDecision<Q, R> admit(ApiRequest<Q> asked, ClientAccess access) {
        boolean withOperations = request.wantsOperations().test(asked.body());
        return new NamedResourcesRule<>(ApiOperations.of(ApiKeys.forId(asked.body().apiKey())),
                ResourceType.GROUP,
                new Requested<Q, String>(request.groupIds()::apply, each -> each),
                Answered.list(response.empty(), response.groups(), response.setGroups()), group.refused())
                .admit(asked, access).changing(asked.body(), all -> {
                    response.setGroups().accept(all, response.groups().apply(all).stream()
                            .map(each -> restricted(each, withOperations, access)).toList());
                    return all;
                });
    }

    private G restricted(G described, boolean withOperations, ClientAccess access) {
        if (group.error().applyAsInt(described) != Errors.NONE.code())
            return described;
        String id = group.id().apply(described);
        if (!group.topics().apply(described).distinct()
                .allMatch(each -> access.may(AclOperation.DESCRIBE, ResourceType.TOPIC, each))) {
            G refused = group.refused().of(id, Errors.TOPIC_AUTHORIZATION_FAILED);
            group.setMessage().accept(refused, "The group uses topics that the client may not describe.");
            return refused;
        }
        if (withOperations)
            group.setOperations().accept(described,
                    access.permitted(AuthorizedOperations.ON_GROUP, ResourceType.GROUP, id));
        return described;
    }
}
