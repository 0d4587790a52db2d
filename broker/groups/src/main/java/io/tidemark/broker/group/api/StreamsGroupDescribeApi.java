package io.tidemark.broker.group.api;

import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.AuthorizedOperations;
import io.tidemark.broker.api.FanOut;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.group.api.DescribedGroupsRule.Group;
import io.tidemark.broker.group.api.DescribedGroupsRule.Request;
import io.tidemark.broker.group.api.DescribedGroupsRule.Response;
import io.tidemark.broker.net.Responder;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.TopicInfo;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * StreamsGroupDescribe (key 89), versions 0 and 1: the topology of Kafka Streams applications, their members, the tasks
 * that they have, and those that they should have. No node stores the description of processors that version 1 can ask
 * for.
 */
public final class StreamsGroupDescribeApi
        implements
            ApiHandler<StreamsGroupDescribeRequestData, StreamsGroupDescribeResponseData> {
    /** Says that there is no description of the processors. */
    private static final byte NOT_STORED = 1;

    private final GroupCoordinators groups;

    public StreamsGroupDescribeApi(GroupCoordinators groups) {
        this.groups = groups;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.STREAMS_GROUP_DESCRIBE;
    }

    @Override
    public AccessRule<StreamsGroupDescribeRequestData, StreamsGroupDescribeResponseData> accessRule() {
        return new DescribedGroupsRule<>(
                new Request<>(StreamsGroupDescribeRequestData::groupIds,
                        StreamsGroupDescribeRequestData::includeAuthorizedOperations),
                new Response<>(StreamsGroupDescribeResponseData::new,
                        StreamsGroupDescribeResponseData::groups,
                        StreamsGroupDescribeResponseData::setGroups),
                groupFields());
    }

    private static Group<DescribedGroup> groupFields() {
        return new Group<>(DescribedGroup::groupId,
                DescribedGroup::errorCode,
                group -> group.topology() == null ? Stream.of()
                        : group.topology().subtopologies().stream()
                                .flatMap(each -> Stream.of(each.sourceTopics().stream(),
                                        each.repartitionSinkTopics().stream(),
                                        each.repartitionSourceTopics().stream().map(TopicInfo::name),
                                        each.stateChangelogTopics().stream().map(TopicInfo::name)))
                                .flatMap(names -> names),
                StreamsGroupDescribeApi::refusal,
                DescribedGroup::setErrorMessage,
                DescribedGroup::setAuthorizedOperations);
    }

    @Override
    public void handle(ApiRequest<StreamsGroupDescribeRequestData> request,
            Responder<StreamsGroupDescribeResponseData> responder) {
        int operations = request.body().includeAuthorizedOperations() ? AuthorizedOperations.ON_GROUP
                : AuthorizedOperations.NOT_REQUESTED;
        FanOut.<String, DescribedGroup>run(request.body().groupIds(), this::describe, described -> {
            for (DescribedGroup each : described) {
                if (each.errorCode() != Errors.NONE.code())
                    continue;
                each.setAuthorizedOperations(operations);
                if (request.body().includeTopologyDescription())
                    each.setTopologyDescriptionStatus(NOT_STORED);
                if (request.version() == 0)
                    each.setAssignorName(null);
            }
            responder.respond(new StreamsGroupDescribeResponseData().setGroups(described));
        });
    }

    private void describe(String groupId, Consumer<DescribedGroup> callback) {
        if (groupId.isEmpty())
            callback.accept(refusal(groupId, Errors.INVALID_GROUP_ID));
        else
            groups.submit(groupId,
                    (machine, step, done) -> done.accept(machine.streams().describe(groupId, step)),
                    error -> refusal(groupId, error), callback);
    }

    private static DescribedGroup refusal(String groupId, Errors error) {
        return new DescribedGroup().setGroupId(groupId).setErrorCode(error.code());
    }
}
