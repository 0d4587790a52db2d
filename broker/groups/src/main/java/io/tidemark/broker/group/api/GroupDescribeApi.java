package io.tidemark.broker.group.api;

import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.AuthorizedOperations;
import io.tidemark.broker.api.FanOut;
import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.group.GroupStateMachine;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.net.Responder;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * A handler that describes consumer, share or streams groups, each on its coordinator.
 *
 * @param <Q> the request
 * @param <R> the response
 * @param <G> what the response says about one group
 */
abstract class GroupDescribeApi<Q extends ApiMessage, R extends ApiMessage, G> implements ApiHandler<Q, R> {
    /** Describes one group, on the shard of its coordinator. */
    interface Describer<G> {
        G describe(GroupStateMachine machine, String groupId, CoordinatorStep<GroupsState, GroupRecord> step);
    }

    private final ApiKeys key;
    private final DescribedGroupsRule<Q, R, G> rule;
    private final GroupCoordinators groups;
    private final Describer<G> describer;

    /** @param rule also gives access to the fields of the messages */
    GroupDescribeApi(ApiKeys key, DescribedGroupsRule<Q, R, G> rule, GroupCoordinators groups,
            Describer<G> describer) {
        this.key = key;
        this.rule = rule;
        this.groups = groups;
        this.describer = describer;
    }

    /** Adapts the description of a group without an error to the request. */
    void complete(G described, ApiRequest<Q> request) {
        rule.group().setOperations().accept(described,
                rule.request().wantsOperations().test(request.body()) ? AuthorizedOperations.ON_GROUP
                        : AuthorizedOperations.NOT_REQUESTED);
    }

    @Override
    public final ApiKeys key() {
        return key;
    }

    @Override
    public final AccessRule<Q, R> accessRule() {
        return rule;
    }

    @Override
    public final void handle(ApiRequest<Q> request, Responder<R> responder) {
        FanOut.<String, G>run(rule.request().groupIds().apply(request.body()), this::describe, described -> {
            described.stream().filter(each -> rule.group().error().applyAsInt(each) == Errors.NONE.code())
                    .forEach(each -> complete(each, request));
            R response = rule.response().empty().get();
            rule.response().setGroups().accept(response, described);
            responder.respond(response);
        });
    }

    private void describe(String groupId, Consumer<G> callback) {
        if (groupId.isEmpty())
            callback.accept(rule.group().refused().of(groupId, Errors.INVALID_GROUP_ID));
        else
            groups.submit(groupId,
                    (machine, step, done) -> done.accept(describer.describe(machine, groupId, step)),
                    error -> rule.group().refused().of(groupId, error), callback);
    }
}
