package io.tidemark.broker.group.api;

import io.tidemark.broker.access.NamedResourcesRule;
import io.tidemark.broker.access.NamedResourcesRule.Answered;
import io.tidemark.broker.access.NamedResourcesRule.Requested;
import io.tidemark.broker.access.RequiredRights;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.AuditRule;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.net.Responder;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData.DeleteShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData.DeleteShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** DeleteShareGroupOffsets (key 92), version 0: deletes the offsets of topics, of a share group without members. */
record DeleteShareGroupOffsetsApi(GroupCoordinators groups)
        implements
            ApiHandler<DeleteShareGroupOffsetsRequestData, DeleteShareGroupOffsetsResponseData> {
    @Override
    public ApiKeys key() {
        return ApiKeys.DELETE_SHARE_GROUP_OFFSETS;
    }

    @Override
    public AccessRule<DeleteShareGroupOffsetsRequestData, DeleteShareGroupOffsetsResponseData> accessRule() {
        return new RequiredRights<>(request -> List
                .of(GroupRights.of(key(), request.groupId())),
                NamedResourcesRule.topics(AclOperation.READ,
                        new Requested<>(DeleteShareGroupOffsetsRequestData::topics,
                                DeleteShareGroupOffsetsRequestTopic::topicName),
                        Answered.list(DeleteShareGroupOffsetsResponseData::new,
                                DeleteShareGroupOffsetsResponseData::responses,
                                DeleteShareGroupOffsetsResponseData::setResponses),
                        DeleteShareGroupOffsetsApi::refused)
                        .afterOthers(DeleteShareGroupOffsetsResponseData::errorCode));
    }

    @Override
    public Optional<AuditRule<DeleteShareGroupOffsetsRequestData>> auditRule() {
        return Optional.of(request -> GroupRights.changeIn(request.groupId(),
                request.topics().stream().map(DeleteShareGroupOffsetsRequestTopic::topicName)));
    }

    @Override
    public void handle(ApiRequest<DeleteShareGroupOffsetsRequestData> request,
            Responder<DeleteShareGroupOffsetsResponseData> responder) {
        if (request.body().groupId().isEmpty())
            responder.respond(refusal(Errors.INVALID_GROUP_ID));
        else
            groups.<DeleteShareGroupOffsetsResponseData>submit(request.body().groupId(),
                    (machine, step, callback) -> machine.shares().deleteOffsets(request.body(), callback,
                            step),
                    DeleteShareGroupOffsetsApi::refusal, responder::respond);
    }

    private static DeleteShareGroupOffsetsResponseData refusal(Errors error) {
        return new DeleteShareGroupOffsetsResponseData().setErrorCode(error.code())
                .setErrorMessage(error.message());
    }

    private static DeleteShareGroupOffsetsResponseTopic refused(DeleteShareGroupOffsetsRequestTopic topic,
            Errors error) {
        return new DeleteShareGroupOffsetsResponseTopic().setTopicName(topic.topicName())
                .setErrorCode(error.code()).setErrorMessage(error.message());
    }
}
