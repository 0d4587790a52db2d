package io.tidemark.broker.group.api;

import io.tidemark.broker.access.NamedResourcesRule;
import io.tidemark.broker.access.NamedResourcesRule.Answered;
import io.tidemark.broker.access.NamedResourcesRule.Requested;
import io.tidemark.broker.access.RequiredRights;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.AuditDraft;
import io.tidemark.broker.api.AuditRule;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.net.Responder;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** AlterShareGroupOffsets (key 91), version 0: sets where a share group without members begins to read. */
record AlterShareGroupOffsetsApi(GroupCoordinators groups)
        implements
            ApiHandler<AlterShareGroupOffsetsRequestData, AlterShareGroupOffsetsResponseData> {
    @Override
    public ApiKeys key() {
        return ApiKeys.ALTER_SHARE_GROUP_OFFSETS;
    }

    @Override
    public AccessRule<AlterShareGroupOffsetsRequestData, AlterShareGroupOffsetsResponseData> accessRule() {
        return new RequiredRights<>(request -> List.of(GroupRights.of(key(), request.groupId())),
                NamedResourcesRule.topics(AclOperation.READ,
                        new Requested<>(AlterShareGroupOffsetsRequestData::topics,
                                AlterShareGroupOffsetsRequestTopic::topicName),
                        Answered.collection(AlterShareGroupOffsetsResponseData::new,
                                AlterShareGroupOffsetsResponseData::responses),
                        AlterShareGroupOffsetsApi::refused)
                        .afterOthers(AlterShareGroupOffsetsResponseData::errorCode));
    }

    @Override
    public Optional<AuditRule<AlterShareGroupOffsetsRequestData>> auditRule() {
        return Optional.of(request -> request.topics().stream().map(topic -> AuditDraft
                .ofGroup(request.groupId(), topic.topicName(),
                        topic.topicName() + " " + AuditRule.list(topic.partitions(),
                                each -> each.partitionIndex() + " to offset " + each.startOffset()))
                .setting("offset", topic.partitions(), each -> each.partitionIndex(),
                        each -> each.startOffset())));
    }

    @Override
    public void handle(ApiRequest<AlterShareGroupOffsetsRequestData> request,
            Responder<AlterShareGroupOffsetsResponseData> responder) {
        if (request.body().groupId().isEmpty())
            responder.respond(refusal(Errors.INVALID_GROUP_ID));
        else
            groups.<AlterShareGroupOffsetsResponseData>submit(request.body().groupId(),
                    (machine, step, callback) -> machine.shares().alterOffsets(request.body(), callback,
                            step),
                    AlterShareGroupOffsetsApi::refusal, responder::respond);
    }

    private static AlterShareGroupOffsetsResponseData refusal(Errors error) {
        return new AlterShareGroupOffsetsResponseData().setErrorCode(error.code())
                .setErrorMessage(error.message());
    }

    private static AlterShareGroupOffsetsResponseTopic refused(AlterShareGroupOffsetsRequestTopic topic,
            Errors error) {
        return new AlterShareGroupOffsetsResponseTopic().setTopicName(topic.topicName())
                .setPartitions(topic.partitions().stream()
                        .map(each -> new AlterShareGroupOffsetsResponsePartition()
                                .setPartitionIndex(each.partitionIndex()).setErrorCode(error.code())
                                .setErrorMessage(error.message()))
                        .toList());
    }
}
