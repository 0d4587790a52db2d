package io.tidemark.broker.group.api;

import io.tidemark.broker.access.NamedResourcesRule;
import io.tidemark.broker.access.NamedResourcesRule.Answered;
import io.tidemark.broker.access.NamedResourcesRule.Requested;
import io.tidemark.broker.access.RequiredRights;
import io.tidemark.broker.access.TopicNames;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.group.committed.OffsetTable;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.replica.MetadataCache;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.OffsetCommitRequest;

/**
 * OffsetCommit (key 8), versions 2 to 10: commits a group's offsets. Partitions that do not exist get an error each;
 * the other offsets are committed together, or not at all. From version 10 on topics are identified by id.
 */
public record OffsetCommitApi(GroupCoordinators groups, MetadataCache images,
        Optional<OffsetResetAudit> audit)
        implements
            ApiHandler<OffsetCommitRequestData, OffsetCommitResponseData> {
    private static final short FIRST_WITH_MEMBER_EPOCHS = 9;
    private static final short FIRST_WITH_IDS = 10;

    @Override
    public ApiKeys key() {
        return ApiKeys.OFFSET_COMMIT;
    }

    @Override
    public AccessRule<OffsetCommitRequestData, OffsetCommitResponseData> accessRule() {
        TopicNames names = new TopicNames(images);
        return new RequiredRights<>(request -> List.of(GroupRights.of(key(), request.groupId())),
                NamedResourcesRule.topics(AclOperation.READ,
                        new Requested<>(OffsetCommitRequestData::topics,
                                (OffsetCommitRequestTopic each) -> names.of(each.name(), each.topicId())),
                        Answered.list(OffsetCommitResponseData::new, OffsetCommitResponseData::topics,
                                OffsetCommitResponseData::setTopics),
                        OffsetCommitApi::refused));
    }

    @Override
    public void handle(ApiRequest<OffsetCommitRequestData> request,
            Responder<OffsetCommitResponseData> responder) {
        OffsetCommitResponseBuilder results = new OffsetCommitResponseBuilder(
                request.version() >= FIRST_WITH_IDS, error -> forVersion(error, request.version()));
        OffsetCommitRequestData known = results.validate(request.body(), images.get());
        // Set on the coordinator's shard, and read on the thread that responds.
        AtomicReference<OffsetTable> before = audit.isPresent() && OffsetResetAudit.isOutsideOfGroup(known)
                ? new AtomicReference<>(OffsetTable.EMPTY) : null;
        if (known.topics().isEmpty())
            responder.respond(results.response());
        else
            groups.<OffsetCommitResponseData>submit(known.groupId(),
                    (machine, step, callback) -> {
                        if (before != null)
                            before.set(step.newest().offsets(known.groupId()));
                        if (request.version() < FIRST_WITH_MEMBER_EPOCHS
                                && step.newest().hasMemberEpoch(known.groupId(), known.memberId()))
                            callback.accept(
                                    OffsetCommitRequest.getErrorResponse(known, Errors.UNSUPPORTED_VERSION));
                        else
                            machine.offsets().commits().commit(known, callback, step);
                    },
                    error -> OffsetCommitRequest.getErrorResponse(known, error),
                    coordinated -> {
                        if (before != null)
                            audit.orElseThrow().record(request.connection(), known, before.get(),
                                    coordinated);
                        responder.respond(results.complete(coordinated));
                    });
    }

    private static Errors forVersion(Errors error, short version) {
        return error == Errors.GROUP_ID_NOT_FOUND && version < FIRST_WITH_MEMBER_EPOCHS
                ? Errors.ILLEGAL_GENERATION : error;
    }

    private static OffsetCommitResponseTopic refused(OffsetCommitRequestTopic topic, Errors error) {
        return new OffsetCommitResponseTopic().setName(topic.name()).setTopicId(topic.topicId())
                .setPartitions(topic.partitions().stream().map(each -> new OffsetCommitResponsePartition()
                        .setPartitionIndex(each.partitionIndex()).setErrorCode(error.code())).toList());
    }
}
